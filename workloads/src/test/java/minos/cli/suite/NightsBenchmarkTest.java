package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.generate.Seed;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.FlawVisibility;
import minos.raft.flaw.Flaws;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;
import minos.suite.CaseReport;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints the table of quarantines in docs/reference/benchmarks.md. */
@Tag("nightly")
@Tag("computing")
@Timeout(value = 1, unit = TimeUnit.HOURS)
@DisplayName("Simulated nights with real flaws")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NightsBenchmarkTest {
  private static final Seed LOT = new Seed(2027);
  private static final int FURTHER_NIGHTS = 4;
  private static final int PAIRS_PER_FLAW = 4;

  /** Shrinking takes most of the time, so only every third flaw is fixed. */
  private static final int FIXED_ONE_IN = 3;

  @TempDir private Path folder = Path.of(".");
  private final Map<Row, IntSummaryStatistics> table = new EnumMap<>(Row.class);

  private enum Row {
    GREEN_AFTER_ONE_BLOCK,
    FAULT_GROUPS_STILL_TESTED,
    SECOND_BUG_NOTICED,
    FINDINGS_IN_FIRST_BLOCK,
    FINDINGS_AFTER_FIVE_NIGHTS,
    FURTHER_RED_NIGHTS,
    GONE_IN_NEXT_SUITE
  }

  @ParameterizedTest(name = "held out: {0}")
  @ValueSource(booleans = {false, true})
  void notice_a_second_bug_behind_a_quarantine(boolean isHeldOut) throws Exception {
    List<String> all =
        LOT.shuffle(
            Flaws.builtIn().stream()
                .map(Flaw::card)
                .filter(it -> it.shows().contains(FlawVisibility.CLIENTS))
                .map(Flaw.Card::id)
                .sorted()
                .toList());
    List<String> half =
        isHeldOut ? all.subList(all.size() / 2, all.size()) : all.subList(0, all.size() / 2);
    Set<String> groups = testedGroups(new SimulatedNights(folder).play(1));
    Map<String, SimulatedNights> users = new LinkedHashMap<>();
    int threads = Runtime.getRuntime().availableProcessors();

    TestRunner runner = new TestRunner(threads);
    runner.runInOrder(
        half.iterator(),
        Footprint.SIMULATED,
        flaw -> job(() -> accept(flaw, groups)),
        (flaw, user, nanos) -> {
          user.ifPresent(it -> users.put(flaw, it));
          return true;
        });
    List<String> shown = List.copyOf(users.keySet());
    runner.runInOrder(
        shown.iterator(),
        Footprint.SIMULATED,
        flaw -> job(() -> addOthersAndFix(flaw, Objects.requireNonNull(users.get(flaw)), shown)),
        (flaw, hidden, nanos) -> {
          System.out.println(flaw + " hides " + hidden);
          return true;
        });

    System.out.printf(
        "held out: %s; %d of %d flaws show in their first night%n",
        isHeldOut, shown.size(), half.size());
    table.forEach((row, it) ->
        System.out.printf(
            "%-27s %3d / %3d = %.2f, at most %d%n",
            row, it.getSum(), it.getCount(), it.getAverage(), it.getMax()));
    assertTrue(average(Row.SECOND_BUG_NOTICED) >= 0.85);
    // These bounds only guard today's figures against getting worse.
    assertTrue(average(Row.FINDINGS_IN_FIRST_BLOCK) <= 3.2);
    assertTrue(average(Row.FURTHER_RED_NIGHTS) <= 0.35);
    assertEquals(1, average(Row.GONE_IN_NEXT_SUITE));
  }

  /** Returns the user as after the first night; empty if the flaw does not show in it. */
  private Optional<SimulatedNights> accept(String flaw, Set<String> groups) throws Exception {
    SimulatedNights user = new SimulatedNights(folder);
    if (user.play(1, flaw).findingSummary().findings().isEmpty()) {
      return Optional.empty();
    }
    user.paste();
    add(Row.FINDINGS_IN_FIRST_BLOCK, user.pastedLines());
    SuiteReport again = user.play(1, flaw);
    count(Row.GREEN_AFTER_ONE_BLOCK, !isRed(flaw + " again", again));
    groups.forEach(it -> count(Row.FAULT_GROUPS_STILL_TESTED, testedGroups(again).contains(it)));
    user.paste();
    SimulatedNights afterFirstNight = user.fork();
    for (int night = 2; night < 2 + FURTHER_NIGHTS; night++) {
      count(Row.FURTHER_RED_NIGHTS, isRed(flaw + " in night " + night, user.play(night, flaw)));
      user.paste();
    }
    add(Row.FINDINGS_AFTER_FIVE_NIGHTS, user.pastedLines());
    return Optional.of(afterFirstNight);
  }

  /**
   * Returns the flaws that went unnoticed. With the seeds of the first night, each of them fails
   * alone.
   */
  private List<String> addOthersAndFix(String flaw, SimulatedNights user, List<String> shown)
      throws Exception {
    List<String> hidden = new ArrayList<>();
    for (String other :
        LOT.child(flaw).shuffle(shown).stream()
            .filter(it -> canCombine(flaw, it))
            .limit(PAIRS_PER_FLAW)
            .toList()) {
      boolean isNoticed =
          user.fork().play(1, flaw, other).findingSummary().findings().stream()
              .anyMatch(it -> it.isOpen() && it.quarantine().isEmpty());
      count(Row.SECOND_BUG_NOTICED, isNoticed);
      if (!isNoticed) {
        hidden.add(other);
      }
    }
    if (shown.indexOf(flaw) % FIXED_ONE_IN == 0) {
      fix(flaw);
    }
    return hidden;
  }

  private void fix(String flaw) throws IOException {
    SimulatedNights user = new SimulatedNights(folder);
    SuiteReport before = user.playWithScenarios(1, flaw);
    FindingSummary after = user.playWithScenarios(2).findingSummary();
    before.cases().stream()
        .flatMap(it -> it.attempts().stream())
        .flatMap(it -> it.occurrences().stream())
        .filter(
            it -> it.scenarioFailureRate().failed() >= Math.max(1, it.scenarioFailureRate().runs()))
        .forEach(it ->
            count(
                Row.GONE_IN_NEXT_SUITE,
                !after.find(it.key().fingerprint()).orElseThrow().isOpen()));
  }

  private static boolean isRed(String name, SuiteReport night) {
    if (night.verdict().exitCode() == 0) {
      return false;
    }
    System.out.println(
        name
            + " is red: "
            + night.findingSummary().findings().stream()
                .filter(it -> it.isOpen() && it.quarantine().isEmpty())
                .map(it -> it.title())
                .toList()
            + " "
            + night.cases().stream()
                .collect(
                    Collectors.groupingBy(
                        CaseReport::status, TreeMap::new, Collectors.counting())));
    return true;
  }

  private static boolean canCombine(String one, String other) {
    return Stream.of(RaftRules.class.getMethods())
        .noneMatch(rule ->
            Stream.of(one, other)
                .allMatch(id -> Flaws.breaks(Flaws.byId(id).orElseThrow().getClass(), rule)));
  }

  private static Set<String> testedGroups(SuiteReport report) {
    return report.cases().stream()
        .flatMap(it -> it.attempts().stream())
        .flatMap(it -> it.metrics().faultGroups().stream())
        .collect(Collectors.toSet());
  }

  private double average(Row row) {
    return Objects.requireNonNull(table.get(row)).getAverage();
  }

  private void count(Row row, boolean isTrue) {
    add(row, isTrue ? 1 : 0);
  }

  private synchronized void add(Row row, int value) {
    table.computeIfAbsent(row, any -> new IntSummaryStatistics()).accept(value);
  }

  private static <R> Job<R, Exception> job(Callable<R> work) {
    return work::call;
  }
}
