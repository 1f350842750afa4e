package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.model.PriorityQueue;
import minos.model.Stack;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Stacks and priority queues with distinct values")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class DistinctValueAlgorithmsTest {
  /** Makes every search give up. */
  private static final Budget WITHOUT_MEMORY =
      new Budget(new Limits(Duration.ofHours(1), 1), () -> 0L);

  @ParameterizedTest(name = "{0}, {1} clients, {2} of unknown outcome")
  @CsvSource({
    "STACK, 10, 0",
    "STACK, 10, 0.01",
    "STACK, 50, 0.01",
    "PRIORITY_QUEUE, 10, 0",
    "PRIORITY_QUEUE, 10, 0.01",
    "PRIORITY_QUEUE, 50, 0.01",
  })
  void are_decided_without_a_search(HistoryShape.Kind kind, int clients, double crashed) {
    HistoryShape valid = HistoryShape.of(kind, 10_000, clients).withCrashRate(crashed);

    assertEquals(Validity.VALID, withoutMemoryToSearch(valid));
    assertEquals(Validity.INVALID, withoutMemoryToSearch(valid.withFalsifiedResult()));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"true, VALID", "false, INVALID"})
  void can_be_explained_by_a_pop_of_unknown_outcome_only_if_it_began_in_time(
      boolean inTime, Validity expected) {
    HistoryBuilder recorder = new HistoryBuilder();
    recorder.invoke(0, "push", 1L).ok(0).invoke(0, "push", 2L).ok(0);
    if (inTime) {
      recorder.invoke(1, "pop", null);
    }
    recorder.invoke(0, "pop", null).ok(0, 1L);
    if (!inTime) {
      recorder.invoke(1, "pop", null);
    }

    assertEquals(
        expected,
        Linearizability.ofRecorded(new Stack())
            .check(recorder.history(), WITHOUT_MEMORY)
            .validity());
  }

  @Test
  void report_what_the_priority_queue_held_before_the_wrong_dequeue() {
    HistoryBuilder recorder = new HistoryBuilder();
    for (long element : new long[] {7, 3, 1, 5}) {
      recorder.invoke(0, "enqueue", element).ok(0);
    }
    recorder.invoke(0, "dequeue", null).ok(0, 1L);
    recorder.invoke(0, "dequeue", null).ok(0, 7L);

    Verdict verdict =
        Linearizability.ofRecorded(new PriorityQueue()).check(recorder.history(), WITHOUT_MEMORY);

    assertEquals(
        List.of("[3, 5, 7]"), verdict.parts().getFirst().counterexample().orElseThrow().possible());
  }

  private static Validity withoutMemoryToSearch(HistoryShape shape) {
    return Linearizability.ofRecorded(shape.kind().model())
        .check(HardHistoryGenerator.generate(shape), WITHOUT_MEMORY)
        .validity();
  }
}
