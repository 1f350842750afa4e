package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.proof.Witness;
import minos.check.proof.WitnessCheck;
import minos.check.search.QueuePairSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.history.Columns;
import minos.history.History;
import minos.model.FifoQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@RandomHistories
@DisplayName("The search for a queue whose values repeat")
@DisplayNameGeneration(ReplaceUnderscores.class)
class QueuePairSearchTest {
  private static final FifoQueue QUEUE = new FifoQueue();
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);
  private static final HistoryShape LONG =
      HistoryShape.of(HistoryShape.Kind.LONG_QUEUE, 2_000, 10).withDistinctValues(5);

  @Test
  void agrees_with_brute_force() {
    ModelUnderTest<?> subject =
        ModelUnderTest.all().stream()
            .filter(it -> it.name().equals("fifo-queue, few values"))
            .findFirst()
            .orElseThrow();
    int histories = RandomHistories.Count.of(100_000);
    int invalid = 0;
    for (int seed = 0; seed < histories; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history =
          SimulatedHistory.of(subject, random, random.nextInt(4, 15), random.nextInt(2, 6));
      Columns columns = Columns.of(history);
      Calls calls = new CallsByObject(QUEUE, columns).searchInput(0).calls();

      QueuePairSearch.Result result = search(calls);

      if (BruteForce.isLinearizable(QUEUE, history.operations())) {
        assertTrue(result.order().isPresent(), "seed " + seed);
        Witness witness = new Witness(0, calls.operationNumbers(result.order().get()));
        assertEquals(
            Optional.empty(), new WitnessCheck(QUEUE, columns).findError(witness), "seed " + seed);
      } else {
        assertInstanceOf(SearchResult.NotLinearizable.class, result.verdict(), "seed " + seed);
        invalid++;
      }
    }
    assertTrue(invalid > histories / 50, invalid + " invalid histories");
  }

  @Test
  void lets_an_equal_dequeue_that_began_earlier_go_first_so_that_the_queue_can_be_empty() {
    HistoryBuilder history = new HistoryBuilder();
    history.invoke(0, "enqueue", 1L).ok(0);
    history.invoke(1, "dequeue", null).invoke(2, "dequeue", null);
    history.invoke(0, "enqueue", 1L).ok(0).invoke(0, "enqueue", 2L).ok(0);
    history.invoke(3, "dequeue", null).ok(3, 1L).ok(2, null).ok(1, 1L);

    assertEquals(Validity.VALID, check(Columns.of(history.history())).validity());
  }

  @Test
  void finds_the_order_of_a_long_queue_also_with_timeouts() {
    for (double crashRate : new double[] {0, 0.02}) {
      Columns history = HardHistoryGenerator.generate(LONG.withCrashRate(crashRate));

      assertEquals(Validity.VALID, check(history).validity());
      assertTrue(Linearizability.ofRecorded(QUEUE).witness(history, 0, AMPLE).isPresent());
    }
  }

  @Test
  void names_a_dequeue_if_a_long_queue_has_no_order() {
    Verdict verdict = check(HardHistoryGenerator.generate(LONG.withFalsifiedResult()));

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(
        "dequeue", verdict.parts().getFirst().counterexample().orElseThrow().refused().f());
  }

  @Test
  void leaves_an_enqueue_of_nil_to_the_model() {
    HistoryBuilder history = new HistoryBuilder();
    history.invoke(0, "enqueue", null).ok(0).invoke(0, "dequeue", null).ok(0, null);

    Verdict verdict = check(Columns.of(history.history()));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertFalse(verdict.reasons().isEmpty());
  }

  private static QueuePairSearch.Result search(Calls calls) {
    return QueuePairSearch.search(calls, new SearchBudget(Long.MAX_VALUE, AMPLE, 1 << 28));
  }

  private static Verdict check(Columns history) {
    return Linearizability.ofRecorded(QUEUE).check(history, AMPLE);
  }
}
