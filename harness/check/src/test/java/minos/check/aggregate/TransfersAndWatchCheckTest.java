package minos.check.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The checks of transfers and of watches")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TransfersAndWatchCheckTest {
  private final List<Op> ops = new ArrayList<>();

  @ParameterizedTest(name = "{0} of 2 certain and 3 possible: {1}")
  @CsvSource({"0, INVALID", "2, VALID", "5, VALID", "9, INVALID"})
  void find_transfers_that_are_lost_or_repeated_as_a_whole(long found, Validity expected) {
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 2L), Op.Type.OK, null);
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 3L), Op.Type.INFO, null);
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 4L), Op.Type.FAIL, null);
    assertEquals(Validity.UNKNOWN, check("transfers").validity());
    add("read", null, Op.Type.OK, Map.of()); // at a replica that lags
    add("read", null, Op.Type.OK, List.of(-found, found));

    assertEquals(expected, check("transfers").validity());
    assertEquals(Validity.INVALID, check("transfers:linearizable").validity());
  }

  @Test
  void find_a_negative_balance_although_no_transfer_was_acknowledged() {
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 2L), Op.Type.INFO, null);
    add("read", null, Op.Type.OK, List.of(2L, -2L));

    assertEquals(Validity.INVALID, check("transfers").validity());
  }

  @Test
  void cannot_tell_loss_from_lag_one_second_after_a_transfer_has_completed() {
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 2L), Op.Type.OK, null);
    add("read", null, Op.Type.OK, List.of(0L, 0L));

    assertEquals(Validity.UNKNOWN, check("transfers").validity());
    assertEquals(Validity.INVALID, check("transfers:linearizable").validity());
  }

  @Test
  void find_a_transfer_that_is_applied_in_part() {
    add("transfer", Map.of("from", 0L, "to", 1L, "amount", 2L), Op.Type.OK, null);
    add("read", null, Op.Type.OK, Map.of("1", 2L));

    assertTrue(check("transfers").reasons().getFirst().contains("the total is 2, not 0"));
  }

  /**
   * The values 1, 2 and 3 are written one after the other; the write of 4 fails. Changes are
   * revision:value.
   */
  @ParameterizedTest(name = "{0}, then {1}: {2}")
  @CsvSource({
    "5:1 7:2, 5:1 7:2 8:3, ''",
    "5:1 8:3, 5:1 7:2 8:3, it has missed that change",
    "7:2, 5:1 7:2 8:3, it has missed that change",
    "5:1 5:1, 5:1 7:2 8:3, 'duplicate or out of order'",
    "5:1, 5:1 7:2 8:3 9:3, but process 0's watch-all",
    "5:2, 5:1 7:2 8:3, but process 0's watch",
    "5:2, 5:2 7:1 8:3, which began only when",
    "5:1, 5:1 7:2, No watch ever got the value 3",
    "5:1, 5:1 7:2 8:3 9:4, had failed",
    "5:1, 5:1 7:2 8:3 9:5, which nobody wrote",
  })
  void find_changes_that_do_not_arrive_once_and_in_order(
      String watched, String all, String reason) {
    for (long value = 1; value <= 4; value++) {
      add("write", value, value < 4 ? Op.Type.OK : Op.Type.FAIL, null);
    }
    add("watch", null, Op.Type.OK, changes(watched));
    add("watch-all", null, Op.Type.OK, changes(all));

    Verdict verdict = check("watch");

    assertEquals(reason.isEmpty() ? Validity.VALID : Validity.INVALID, verdict.validity());
    assertTrue(String.join("", verdict.reasons()).contains(reason), verdict::toString);
  }

  private static Object changes(String pairs) {
    return Map.of(
        "after",
        0L,
        "changes",
        Stream.of(pairs.split(" "))
            .map(pair -> Stream.of(pair.split(":")).map(Long::valueOf).toList())
            .toList());
  }

  private void add(String f, @Nullable Object argument, Op.Type outcome, @Nullable Object result) {
    int process = (int) ops.stream().filter(op -> op.type() == Op.Type.INFO).count();
    ops.add(
        new Op(
            ops.size(),
            ops.size() * 1_000_000_000L,
            process,
            Op.Type.INVOKE,
            f,
            null,
            argument,
            Map.of()));
    ops.add(
        new Op(
            ops.size(),
            ops.size() * 1_000_000_000L,
            process,
            outcome,
            f,
            null,
            result == null ? argument : result,
            Map.of()));
  }

  private Verdict check(String name) {
    return AggregateChecks.named(name)
        .orElseThrow()
        .check(new History(List.copyOf(ops)), new Budget(Duration.ofSeconds(10), System::nanoTime));
  }
}
