package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import minos.cli.BadArguments;
import minos.cluster.ClusterFailed;
import minos.generate.Seed;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.FlawVisibility;
import minos.raft.flaw.Flaws;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Prints the score of the search in docs/reference/benchmarks.md. While tuning, pass {@code
 * -Drows=tuned}; other values of {@code -Dseed} show how much is chance.
 */
@Tag("nightly")
@Tag("computing")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@DisplayName("The gate's faults")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SearchScoreTest {
  private static final Seed LOT = new Seed(97);
  private static final Seed GATES = new Seed(Long.getLong("seed", 1));
  private static final int CATCHES = Integer.getInteger("catches", 8);
  private static final Duration BUDGET = Duration.ofSeconds(Long.getLong("seconds", 300));

  /** A flaw that never shows counts as if it took twice its budget. */
  private static final double CATCHES_MIN = 0.5;

  @ParameterizedTest(name = "{0}, {1} store")
  @CsvSource({"tuned, fast, 34", "tuned, slow, 82", "held-out, fast, 46", "held-out, slow, 78"})
  void show_flaws_no_later_than_before(String share, String store, double secondsMax)
      throws Exception {
    String row = share + " " + store;
    assumeTrue(row.contains(System.getProperty("rows", "")));
    Map<String, Double> secondsByFlaw = new TreeMap<>();

    new TestRunner()
        .<String, Double, Exception>runInOrder(
            flaws(share.equals("held-out")).iterator(),
            Footprint.SIMULATED,
            flaw -> () -> secondsPerCatch(flaw, store.equals("slow")),
            (flaw, seconds, nanos) -> {
              secondsByFlaw.put(flaw, seconds);
              return true;
            });

    double score =
        Math.exp(secondsByFlaw.values().stream().mapToDouble(Math::log).average().orElseThrow());
    System.out.printf("%s: %.1f s;", row, score);
    secondsByFlaw.forEach((flaw, seconds) -> System.out.printf(" %s %.0f", flaw, seconds));
    System.out.println();
    assertTrue(score <= secondsMax, score + " s");
  }

  private static List<String> flaws(boolean isHeldOut) {
    List<String> all =
        LOT.shuffle(
            Flaws.builtIn().stream()
                .map(Flaw::card)
                .filter(it -> it.shows().contains(FlawVisibility.CLIENTS))
                .map(Flaw.Card::id)
                .sorted()
                .toList());
    return (isHeldOut ? all.subList(0, all.size() / 3) : all.subList(all.size() / 3, all.size()))
        .stream().filter(id -> id.matches(System.getProperty("flaws", ".*"))).toList();
  }

  /** Begins a new gate after each catch. */
  private static double secondsPerCatch(String flaw, boolean isSlow)
      throws BadArguments, ClusterFailed {
    Duration spent = Duration.ZERO;
    int catches = 0;
    while (catches < CATCHES && spent.compareTo(BUDGET) < 0) {
      SimulatedGate gate =
          new SimulatedGate(Flaws.byId(flaw).orElseThrow(), isSlow, GATES.child(flaw + catches));
      catches += gate.search(BUDGET.minus(spent)) ? 1 : 0;
      spent = spent.plus(gate.simulatedTime());
    }
    return spent.toMillis() / 1e3 / Math.max(CATCHES_MIN, catches);
  }
}
