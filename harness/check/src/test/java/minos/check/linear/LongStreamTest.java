package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.online.LinearizabilityMonitor;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Histories of one object with 5 to 20 busy processes and 0.1 to 1 % of unknown outcomes. Those
 * that are unknown as a whole within a short budget are skipped. {@code -Dhistories=50
 * -Dcalls=10000} tries more and longer ones for each model.
 */
@RandomHistories
@DisplayName("A valid stream of usual length")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class LongStreamTest {
  private static final int HISTORIES = RandomHistories.Count.of(2);
  private static final int CALLS = Integer.getInteger("calls", 500);
  private static final int SEED = Integer.getInteger("seed", 0);

  /** Time of one client's operation; all that can be checked is checked every 100 of them. */
  private static final long NANOS_AN_OPERATION = 2_500_000;

  /**
   * Without texts whose parts are distinct, since only later reads show how to take them apart, and
   * without stacks of distinct values, whose algorithm needs the whole history.
   */
  static List<ModelUnderTest<?>> subjects() {
    return ModelUnderTest.all().stream()
        .filter(subject -> !subject.name().contains("distinct texts"))
        .filter(subject -> !subject.name().equals("stack, unique values"))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("subjects")
  void is_not_unknown_only_because_it_is_a_stream(
      ModelUnderTest<?> subject, TestReporter reporter) {
    Map<String, Integer> seen = new TreeMap<>();
    List<String> unknown = new ArrayList<>();
    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      List<Op> ops = valid(subject, seed);
      Validity whole =
          Linearizability.ofRecorded(subject.model())
              .check(new History(ops), countedBudget())
              .validity();
      Verdict live = whole == Validity.VALID ? streamed(subject, ops) : Verdict.unknown("", "");
      seen.merge("%s, as a stream %s".formatted(whole, live.validity()), 1, Integer::sum);
      if (live.validity() != whole) {
        unknown.add("seed " + seed + ": " + live.reasons());
      }
    }

    reporter.publishEntry(subject.name(), seen.toString());
    assertTrue(unknown.size() <= HISTORIES / 5, () -> subject + " " + unknown);
  }

  private static Verdict streamed(ModelUnderTest<?> subject, List<Op> ops) {
    LinearizabilityMonitor monitor =
        LinearizabilityMonitor.ofRecorded(subject.model(), Limits.DEFAULT.memoryBytes());
    ops.forEach(monitor::accept);
    return monitor.close();
  }

  private static List<Op> valid(ModelUnderTest<?> subject, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int processes = 5 + random.nextInt(16);
    int crashes = 2 * (100 + random.nextInt(900));
    long gap = NANOS_AN_OPERATION / processes;
    return SimulatedHistory.valid(subject, random, CALLS, processes, crashes).ops().stream()
        .map(op ->
            new Op(
                op.index(),
                op.index() * gap,
                op.process(),
                op.type(),
                op.f(),
                op.key(),
                op.value(),
                Map.of()))
        .toList();
  }

  /** About 50,000 configurations on any machine: the clock counts how often it is read. */
  private static Budget countedBudget() {
    AtomicLong clock = new AtomicLong();
    return new Budget(Duration.ofNanos(50), clock::incrementAndGet);
  }
}
