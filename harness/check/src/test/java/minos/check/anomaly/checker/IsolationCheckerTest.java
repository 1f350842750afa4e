package minos.check.anomaly.checker;

import static minos.check.anomaly.checker.TransactionScript.append;
import static minos.check.anomaly.checker.TransactionScript.read;
import static minos.check.anomaly.checker.TransactionScript.reads;
import static minos.check.anomaly.checker.TransactionScript.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A history of transactions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class IsolationCheckerTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  /** Each anomaly alone, and the weakest models that it violates. */
  static Stream<Arguments> anomalies() {
    return Stream.of(AnomalyExamples.values())
        .map(anomaly -> Arguments.of(anomaly.label(), anomaly, anomaly.rulesOut()));
  }

  @Test
  void is_decided_although_its_first_guess_about_a_repeated_value_is_wrong() {
    // The latest write of x=1 is the likeliest source of the read, but depends on the reader.
    TransactionScript script =
        new TransactionScript()
            .ok(0, 1, write("x", 1L))
            .ok(2, 3, read("y", 7L), write("x", 1L))
            .ok(4, 5, read("x", 1L), write("y", 7L));
    for (int time = 10; time < 130; time += 6) {
      String key = "k" + time;
      script
          .ok(time, time + 1, write(key, 1L))
          .ok(time + 2, time + 3, write(key, 1L))
          .ok(time + 4, time + 5, read(key, 1L));
    }

    assertEquals(
        Validity.VALID, check(Isolation.named("serializable").orElseThrow(), script).validity());
  }

  @ParameterizedTest(name = "with a {0} breaks {2}")
  @MethodSource("anomalies")
  void breaks_the_models_that_bar_its_anomaly_and_no_others(
      String anomaly, AnomalyExamples example, List<String> weakest) {
    for (Isolation isolation : Isolation.all()) {
      Verdict verdict = check(isolation, example.play());

      assertEquals(
          example.violates(isolation) ? Validity.INVALID : Validity.VALID,
          verdict.validity(),
          () -> isolation.name() + ": " + verdict.reasons());
      if (example.hasLabelAt(isolation)) {
        assertTrue(
            verdict.reasons().stream().anyMatch(reason -> reason.startsWith(anomaly + ": ")),
            () -> isolation.name() + ": " + verdict.reasons());
        assertEquals(
            "The history violates " + String.join(", ", weakest) + " and all stronger models.",
            verdict.reasons().getLast());
      }
    }
  }

  @Test
  void that_has_no_time_left_is_unknown() {
    TransactionScript play = new TransactionScript().ok(0, 2, append("x", 1), append("y", 2));
    long[] clock = {0};

    Verdict verdict =
        new IsolationChecker(Isolation.STRICT_SERIALIZABLE)
            .check(play.history(), new Budget(Duration.ofNanos(1), () -> clock[0]++));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().getFirst().contains("check ran out of time"), verdict::toString);
  }

  @Test
  void tells_who_must_come_before_whom_and_why() {
    TransactionScript play =
        new TransactionScript()
            .ok(0, 2, append("x", 1), append("y", 2))
            .ok(1, 3, reads("x", 1), reads("y"))
            .ok(4, 5, reads("y", 2));

    Verdict verdict = check(Isolation.STRICT_SERIALIZABLE, play);

    assertEquals(
        List.of(
            "G-single: T1 < T2, because T1 read y as [], without 2, which T2 appended; but T2 <"
                + " T1, because T1 read x as [1], with 1, which T2 appended. T1 is process 1's txn"
                + " (ops 1-3), T2 is process 0's txn (ops 0-2). This violates snapshot-isolation,"
                + " repeatable-read and all stronger models.",
            "The history violates snapshot-isolation, repeatable-read and all stronger models."),
        verdict.reasons());
    assertEquals(2, verdict.counterexample().orElseThrow().core().size());
    assertEquals(1, marked(verdict), "the reader");
  }

  @Test
  void marks_the_transaction_that_read_a_write_before_it_began() {
    TransactionScript play =
        new TransactionScript().ok(0, 1, reads("x", 1)).ok(2, 3, append("x", 1));

    assertEquals(0, marked(check(Isolation.STRICT_SERIALIZABLE, play)));
  }

  @Test
  void marks_the_transaction_that_read_an_intermediate_write_although_its_writer_ended_later() {
    TransactionScript play =
        new TransactionScript().ok(0, 5, write("x", 1), write("x", 2)).ok(1, 2, read("x", 1));

    assertEquals(1, marked(check(Isolation.STRICT_SERIALIZABLE, play)));
  }

  @Test
  void marks_the_last_of_several_reads_that_contradict_each_other() {
    TransactionScript play =
        new TransactionScript()
            .ok(0, 9, append("x", 1))
            .ok(1, 2, reads("x", 1))
            .ok(3, 4, reads("x"));

    assertEquals(2, marked(check(Isolation.STRICT_SERIALIZABLE, play)));
  }

  @Test
  void shows_the_shortest_of_several_cycles() {
    TransactionScript play =
        new TransactionScript()
            .ok(0, 9, append("a", 1), reads("b"))
            .ok(0, 9, append("b", 1), reads("c"))
            .ok(0, 9, append("c", 1), reads("a"), reads("d"))
            .ok(0, 9, append("d", 1), reads("c"))
            .ok(10, 11, reads("a", 1), reads("b", 1), reads("c", 1), reads("d", 1));

    Verdict verdict =
        check(new Isolation(Isolation.Level.SERIALIZABLE, Isolation.Order.NONE), play);

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(
        2, verdict.counterexample().orElseThrow().core().size(), verdict.reasons()::toString);
  }

  @Test
  void allows_a_snapshot_two_reads_of_the_past_in_a_row_but_none_apart() {
    TransactionScript inARow =
        new TransactionScript()
            .ok(0, 9, append("x", 1), reads("y"))
            .ok(0, 9, append("y", 1), reads("x"))
            .ok(10, 11, reads("x", 1), reads("y", 1));
    TransactionScript threeInARow =
        new TransactionScript()
            .ok(0, 9, append("x", 1), reads("y"))
            .ok(0, 9, append("y", 1), reads("z"))
            .ok(0, 9, append("z", 1), reads("x"))
            .ok(10, 11, reads("x", 1), reads("y", 1), reads("z", 1));
    TransactionScript apartBesideARow =
        new TransactionScript()
            .ok(0, 9, append("a", 1), append("d", 1))
            .ok(0, 9, reads("a", 1), reads("b"), append("e", 1))
            .ok(0, 9, append("b", 1), append("c", 1), reads("e"))
            .ok(0, 9, reads("c", 1), reads("d"))
            .ok(10, 11, reads("a", 1), reads("b", 1), reads("c", 1), reads("d", 1), reads("e", 1));
    TransactionScript apartBesideARowOfMany =
        new TransactionScript()
            .ok(0, 9, write("x", 1), read("y", null))
            .ok(0, 9, write("y", 1), read("x", null), read("z", 1))
            .ok(0, 9, write("z", 1), read("x", 1))
            .ok(0, 9, write("x", 2))
            .ok(0, 9, write("y", 2));
    Isolation snapshot = new Isolation(Isolation.Level.SNAPSHOT_ISOLATION, Isolation.Order.NONE);

    assertEquals(Validity.VALID, check(snapshot, inARow).validity());
    assertEquals(Validity.VALID, check(snapshot, threeInARow).validity());
    assertEquals(Validity.INVALID, check(snapshot, apartBesideARow).validity());
    assertEquals(Validity.INVALID, check(snapshot, apartBesideARowOfMany).validity());
  }

  @Test
  void is_judged_by_databases_where_operations_have_keys() {
    List<Op> ops =
        List.of(
            txn(0, 0, Op.Type.INVOKE, "a", List.of(write("x", 1))),
            txn(1, 0, Op.Type.OK, "a", List.of(write("x", 1))),
            txn(2, 0, Op.Type.INVOKE, "b", List.of(read("x", null))),
            txn(3, 0, Op.Type.OK, "b", List.of(read("x", null))),
            txn(4, 0, Op.Type.INVOKE, "a", List.of(read("x", null))),
            txn(5, 0, Op.Type.OK, "a", List.of(read("x", null))));

    Verdict verdict =
        new IsolationChecker(Isolation.STRICT_SERIALIZABLE).check(new History(ops), AMPLE);

    assertEquals(
        List.of(Validity.INVALID, Validity.VALID),
        verdict.parts().stream().map(Verdict::validity).toList());
    assertEquals("strict-serializable key a", verdict.parts().getFirst().checker());
  }

  @Test
  void is_unknown_where_nobody_read_or_steps_make_no_sense() {
    TransactionScript unread = new TransactionScript().ok(0, 1, write("x", 1));
    TransactionScript mixed =
        new TransactionScript().ok(0, 1, write("x", 1)).ok(2, 3, append("y", 1));
    TransactionScript odd = new TransactionScript().ok(0, 1, List.of("increment", "x", 1));

    assertUnknown("no committed transaction reads", unread);
    assertUnknown("some transactions append and some write", mixed);
    assertUnknown("at index 0, a txn is a list of", odd);
  }

  @Test
  void may_hold_what_is_neither_known_to_have_committed_nor_seen() {
    TransactionScript play =
        new TransactionScript()
            .crashed(0, append("x", 1))
            .crashed(0, append("x", 2), append("y", 3))
            .failed(0, 1, append("x", 4))
            .ok(2, 3, reads("x", 2), reads("y", 3))
            .ok(4, 5, reads("x", 2));

    assertEquals(Validity.VALID, check(Isolation.STRICT_SERIALIZABLE, play).validity());
  }

  @Test
  void counts_a_crashed_transaction_as_committed_once_it_was_seen() {
    TransactionScript play =
        new TransactionScript()
            .crashed(0, append("x", 2), append("y", 3))
            .ok(2, 3, reads("x", 2), reads("y"))
            .ok(4, 5, reads("y", 3));

    assertEquals(Validity.INVALID, check(Isolation.STRICT_SERIALIZABLE, play).validity());
  }

  private static void assertUnknown(String why, TransactionScript play) {
    Verdict verdict = check(Isolation.STRICT_SERIALIZABLE, play);
    assertEquals(Validity.UNKNOWN, verdict.validity(), why);
    assertTrue(verdict.reasons().getFirst().contains(why), verdict.reasons()::toString);
  }

  private static Op txn(int index, int process, Op.Type type, String key, List<?> steps) {
    return new Op(index, index, process, type, "txn", key, steps, Map.of());
  }

  /** The process of the transaction that reports mark. */
  private static int marked(Verdict verdict) {
    return verdict.counterexample().orElseThrow().refused().process();
  }

  private static Verdict check(Isolation isolation, TransactionScript play) {
    return new IsolationChecker(isolation).check(play.history(), AMPLE);
  }
}
