package minos.run.ballast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A write of ballast with an unknown outcome")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BallastLedgerTest {
  private final BallastLedger ledger = new BallastLedger();
  private final BallastLedger.Key key = ledger.addKey();
  private final @Nullable Object acknowledged = write(0, Op.Type.OK);
  private final @Nullable Object unknown = write(10, Op.Type.INFO);

  @Test
  void may_take_effect_at_any_time() {
    ledger.noteRead(key, acknowledged, call(20, Op.Type.OK));

    assertEquals(Optional.empty(), ledger.check(key, acknowledged, call(30, Op.Type.OK)));
    assertEquals(Optional.empty(), ledger.check(key, unknown, call(40, Op.Type.OK)));
  }

  @Test
  void may_be_missed_by_a_read_that_overlaps_the_first_one_to_return_it() {
    ledger.noteRead(key, unknown, call(20, Op.Type.OK));

    assertEquals(Optional.empty(), ledger.check(key, acknowledged, call(24, Op.Type.OK)));
  }

  @Test
  void must_stay_once_a_read_has_returned_it() {
    ledger.noteRead(key, unknown, call(20, Op.Type.OK));

    BallastViolation violation =
        ledger.check(key, acknowledged, call(30, Op.Type.OK)).orElseThrow();

    assertTrue(violation.isStaleValue());
    assertEquals(
        List.of("write", "write", "read", "read"),
        violation.verdict().counterexample().orElseThrow().certificate().operations().stream()
            .map(Operation::f)
            .toList());
  }

  private @Nullable Object write(long nanos, Op.Type outcome) {
    BallastLedger.Change change = ledger.beginWrite(key, /* bytes= */ 20);
    ledger.complete(change, call(nanos, outcome));
    return change.request().value();
  }

  private static BallastCall call(long nanos, Op.Type outcome) {
    return new BallastCall("n1", nanos, nanos + 5, outcome, Optional.empty());
  }
}
