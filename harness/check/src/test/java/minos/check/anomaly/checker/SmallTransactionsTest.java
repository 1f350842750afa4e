package minos.check.anomaly.checker;

import static minos.check.anomaly.checker.TransactionScript.append;
import static minos.check.anomaly.checker.TransactionScript.read;
import static minos.check.anomaly.checker.TransactionScript.reads;
import static minos.check.anomaly.checker.TransactionScript.write;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Two or three transactions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SmallTransactionsTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @Test
  void of_which_one_is_half_lost_are_wrong_at_every_level() {
    TransactionScript halfLost =
        new TransactionScript().ok(0, 1, append("x", 1), append("x", 2)).ok(2, 3, reads("x", 2));
    TransactionScript disordered =
        new TransactionScript()
            .ok(0, 1, append("x", 1), append("x", 2), append("x", 3))
            .ok(2, 3, reads("x", 2, 1, 3));

    assertBroken(halfLost, "read-uncommitted");
    assertBroken(disordered, "read-uncommitted");
  }

  @Test
  void keep_the_order_of_time_at_strong_levels_even_if_they_break_a_milder_rule_as_well() {
    TransactionScript overwritten =
        new TransactionScript()
            .ok(0, 1, reads("x"), append("x", 1))
            .ok(2, 3, append("x", 2))
            .ok(4, 5, reads("x", 2));
    TransactionScript ofOneProcess =
        new TransactionScript()
            .by(0, 0, 1, reads("x"), append("y", 1))
            .by(0, 2, 3, append("x", 2), reads("y"));

    assertBroken(overwritten, "strong-read-uncommitted", "cursor-stability");
    assertBroken(ofOneProcess, "strong-session-read-atomic", "repeatable-read");
  }

  @Test
  void may_not_read_in_any_step_what_was_aborted_or_unfinished() {
    TransactionScript aborted =
        new TransactionScript().failed(0, 1, write("x", 1)).ok(2, 3, read("x", null), read("x", 1));
    TransactionScript unfinished =
        new TransactionScript()
            .ok(0, 1, append("x", 1), append("x", 2))
            .ok(2, 3, reads("x"), reads("x", 1))
            .ok(4, 5, reads("x", 1, 2));

    assertBroken(aborted, "read-committed");
    assertBroken(unfinished, "read-committed");
  }

  @Test
  void cannot_both_append_to_one_list_from_snapshots_that_lack_the_other_though_nobody_reads_it() {
    TransactionScript unread =
        new TransactionScript()
            .ok(0, 3, append("x", 1), reads("y"))
            .ok(0, 3, reads("x"), append("x", 2), append("y", 3));

    assertBroken(unread, "snapshot-isolation", "repeatable-read");
  }

  @Test
  void do_not_read_what_their_own_process_wrote_over() {
    TransactionScript stale =
        new TransactionScript()
            .by(0, 0, 1, write("x", 1))
            .by(0, 2, 3, write("x", 2))
            .by(0, 4, 5, read("x", 1));

    assertBroken(stale, "strong-session-read-atomic");
  }

  @Test
  void cannot_read_two_elements_of_a_long_list_in_another_order_than_others() {
    int size = 8;
    for (int at = 0; at < size - 1; at++) {
      TransactionScript exchanged = new TransactionScript();
      List<Object> list = new ArrayList<>();
      for (int element = 0; element <= size; element++) {
        exchanged.ok(2 * element, 2 * element + 1, append("x", element));
        list.add(Long.valueOf(element));
      }
      List<Object> wrong = new ArrayList<>(list.subList(0, size));
      Collections.swap(wrong, at, at + 1);
      exchanged
          .ok(2 * size - 1, 2 * size, reads("x", wrong.toArray()))
          .ok(2 * size + 2, 2 * size + 3, reads("x", list.toArray()));

      assertBroken(exchanged, "read-uncommitted");
    }
  }

  @Test
  void may_append_equal_values() {
    assertBroken(
        new TransactionScript().ok(0, 1, append("x", 1)).ok(2, 3, reads("x", 1), append("x", 1)));
  }

  @Test
  void are_wrong_if_no_write_of_a_repeated_value_explains_a_read_of_it() {
    TransactionScript stale =
        new TransactionScript().by(0, 0, 1, write("x", 1)).by(1, 0, 1, write("x", 1));
    stale.by(0, 2, 3, write("x", 2));
    for (int process = 0; process < 30; process++) {
      stale.by(process, 4, 5, read("x", 1));
    }

    assertBroken(stale, "strong-snapshot-isolation", "strong-repeatable-read");
  }

  @Test
  void that_write_the_same_two_registers_leave_both_as_one_of_them_did() {
    TransactionScript mixed =
        new TransactionScript()
            .ok(0, 7, write("x", 1), write("y", 1))
            .ok(1, 8, write("x", 2), write("y", 2))
            .ok(2, 9, read("x", 1), read("y", 2));

    assertBroken(mixed, "read-atomic");
    assertEquals(
        List.of(
            "no-order: process 2's txn (ops 2-5) read y as process 1's txn (ops 1-4) wrote it;"
                + " process 0's txn (ops 0-3) also wrote y, but the reads rule out that it did so"
                + " before that write or after that read. This violates snapshot-isolation,"
                + " repeatable-read and all stronger models.",
            "The history violates snapshot-isolation, repeatable-read and all stronger models."),
        check(Isolation.named("serializable").orElseThrow(), mixed, null, NilReads.ABSENT)
            .reasons());
  }

  @Test
  void of_unknown_outcome_may_have_aborted_and_be_read_where_that_is_allowed() {
    TransactionScript doubtful =
        new TransactionScript()
            .crashed(0, append("x", 1), append("x", 2))
            .ok(0, 1, append("x", 3))
            .ok(2, 3, reads("x", 1, 3, 2));

    assertBroken(doubtful, "read-committed");
  }

  @Test
  void may_find_the_initial_value() {
    TransactionScript play =
        new TransactionScript().ok(0, 1, read("x", 0L)).ok(2, 3, write("x", 1));

    for (Isolation isolation : Isolation.all()) {
      assertEquals(Validity.VALID, check(isolation, play, 0L, NilReads.ABSENT).validity());
      assertEquals(Validity.INVALID, check(isolation, play, null, NilReads.ABSENT).validity());
    }
  }

  @Test
  void may_read_nil_at_any_time_if_that_says_nothing() {
    TransactionScript play =
        new TransactionScript().ok(0, 1, write("x", 1)).ok(2, 3, read("x", null));

    for (Isolation isolation : Isolation.all()) {
      assertEquals(Validity.VALID, check(isolation, play, null, NilReads.ANY).validity());
    }
    assertBroken(play, "strong-snapshot-isolation", "strong-repeatable-read");
  }

  @Test
  void see_at_causal_what_those_they_read_from_had_seen() {
    TransactionScript registers =
        new TransactionScript()
            .by(0, 0, 9, write("x", 1))
            .by(1, 0, 9, read("x", 1), write("y", 2))
            .by(2, 0, 9, read("y", 2), read("x", null));
    TransactionScript lists =
        new TransactionScript()
            .by(0, 0, 9, append("x", 1))
            .by(1, 0, 9, reads("x", 1), append("y", 2))
            .by(3, 0, 9, append("y", 3))
            .by(2, 0, 9, reads("y", 2, 3), reads("x"));

    assertBroken(registers, "causal", "prefix");
    assertBroken(lists, "causal", "prefix");
    Verdict verdict =
        check(Isolation.named("causal").orElseThrow(), registers, null, NilReads.ABSENT);
    assertEquals(3, verdict.counterexample().orElseThrow().core().size());
  }

  /** Asserts that exactly these levels and all stronger ones are violated. */
  private static void assertBroken(TransactionScript play, String... weakest) {
    for (Isolation isolation : Isolation.all()) {
      boolean isBroken =
          List.of(weakest).stream()
              .map(name -> Isolation.named(name).orElseThrow())
              .anyMatch(isolation::isAtLeast);
      Verdict verdict = check(isolation, play, null, NilReads.ABSENT);
      assertEquals(
          isBroken ? Validity.INVALID : Validity.VALID,
          verdict.validity(),
          () -> isolation.name() + ": " + verdict.reasons());
    }
  }

  private static Verdict check(
      Isolation isolation, TransactionScript play, @Nullable Long initial, NilReads nilReads) {
    return new IsolationChecker(isolation, initial, nilReads).check(play.history(), AMPLE);
  }
}
