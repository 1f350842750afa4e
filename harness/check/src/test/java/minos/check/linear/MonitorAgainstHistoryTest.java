package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.online.LinearizabilityMonitor;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.model.Model;
import minos.model.Models;
import minos.model.OneValue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries random histories, divided among the models. {@code -Dhistories=1000000 -Dseed=7} sets their
 * number and the first seed. A failure names its seed; {@code -Dhistories=1 -Dseed=S} repeats it.
 */
@RandomHistories
@DisplayName("The verdict on a stream, beside the verdict on the same history read whole")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class MonitorAgainstHistoryTest {
  private static final int HISTORIES = RandomHistories.Count.of(15_000);
  private static final int SEED = Integer.getInteger("seed", 0);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);
  private static final long SECOND = 1_000_000_000;

  static List<ModelUnderTest<?>> subjects() {
    List<ModelUnderTest<?>> all = new ArrayList<>(ModelUnderTest.all());
    all.add(SwitchModel.subject());
    return all;
  }

  @Test
  void every_model_is_tried() {
    List<String> missing = new ArrayList<>(Models.all().stream().map(Model::name).toList());
    ModelUnderTest.all().forEach(each -> missing.remove(each.model().name()));

    assertEquals(List.of(), missing, "add these models to ModelUnderTest.all()");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("subjects")
  void are_the_same_wherever_the_stream_is_cut(ModelUnderTest<?> subject, TestReporter reporter) {
    Map<Validity, Integer> seen = new EnumMap<>(Validity.class);
    int histories = Math.max(1, HISTORIES / subjects().size());

    for (int seed = SEED; seed < SEED + histories; seed++) {
      seen.merge(compared(subject, seed), 1, Integer::sum);
    }

    reporter.publishEntry(subject.name(), seen.toString());
    if (histories >= 500) {
      assertTrue(seen.getOrDefault(Validity.VALID, 0) > histories / 20, "few are valid: " + seen);
      assertTrue(seen.getOrDefault(Validity.INVALID, 0) > 0, "none is invalid: " + seen);
    }
  }

  private static Validity compared(ModelUnderTest<?> subject, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int objects = 1 + random.nextInt(8) / 6;
    int secondOneIn = new int[] {0, 1, 2, 4, 8}[random.nextInt(5)];
    List<Op> ops = timed(sideBySide(subject, objects, random), secondOneIn, random);
    boolean isRecorded = random.nextBoolean();
    Verdict whole = checker(subject, isRecorded).check(new History(ops), AMPLE);

    LinearizabilityMonitor monitor =
        isRecorded
            ? LinearizabilityMonitor.ofRecorded(subject.model(), Limits.DEFAULT.memoryBytes())
            : LinearizabilityMonitor.ofRun(new Linearizability(subject.model()));
    ops.forEach(monitor::accept);
    Verdict online = monitor.close();

    String which = subject + " seed " + seed;
    assertEquals(whole.validity(), online.validity(), () -> which + ": " + online + text(ops));
    if (whole.validity() == Validity.INVALID) {
      long seenAt = returned(monitor.violation().orElseThrow().refused());
      assertTrue(seenAt >= refusedAt(whole), () -> which + text(ops));
      boolean isSeenAtOnce = secondOneIn > 0 || objects > 1 || seenAt == refusedAt(whole);
      assertTrue(isSeenAtOnce, () -> which + text(ops));
    }
    return whole.validity();
  }

  private static Linearizability checker(ModelUnderTest<?> subject, boolean isRecorded) {
    return isRecorded
        ? Linearizability.ofRecorded(subject.model())
        : new Linearizability(subject.model());
  }

  private static long refusedAt(Verdict whole) {
    return whole.parts().stream()
        .flatMap(part -> part.counterexample().stream())
        .mapToLong(found -> returned(found.refused()))
        .min()
        .orElseThrow();
  }

  private static long returned(Operation operation) {
    return operation.completion().orElseThrow().index();
  }

  /** Merges histories of several objects, each with its own key and processes. */
  private static List<Op> sideBySide(
      ModelUnderTest<?> subject, int objects, SplittableRandom random) {
    List<List<Op>> rest = new ArrayList<>();
    for (int object = 0; object < objects; object++) {
      int calls = 1 + random.nextInt(subject.model() instanceof OneValue ? 24 : 11);
      int processes = 1 + random.nextInt(4);
      rest.add(new ArrayList<>(SimulatedHistory.of(subject, random, calls, processes).ops()));
    }
    List<Op> ops = new ArrayList<>();
    while (rest.stream().anyMatch(events -> !events.isEmpty())) {
      int object = random.nextInt(objects);
      if (!rest.get(object).isEmpty()) {
        Op op = rest.get(object).removeFirst();
        int process = op.process() * objects + object;
        ops.add(
            new Op(ops.size(), 0, process, op.type(), op.f(), (long) object, op.value(), Map.of()));
      }
    }
    return ops;
  }

  /** Lets a second pass now and then, after which all that can be checked is checked. */
  private static List<Op> timed(List<Op> ops, int secondOneIn, SplittableRandom random) {
    long[] now = {0};
    return ops.stream()
        .map(op -> {
          now[0] += secondOneIn > 0 && random.nextInt(secondOneIn) == 0 ? SECOND : 1;
          return new Op(
              op.index(),
              now[0],
              op.process(),
              op.type(),
              op.f(),
              op.key(),
              op.value(),
              op.extra());
        })
        .toList();
  }

  private static String text(List<Op> ops) {
    return "\n" + String.join("\n", ops.stream().map(JsonLines::line).toList());
  }
}
