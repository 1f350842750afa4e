package minos.report.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.fault.FaultExposure;
import minos.history.Op;
import minos.report.FaultPeriod;
import minos.report.picture.OperationSpan;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The availability of a system")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AvailabilityTest {
  private static final long MILLI = 1_000_000;

  private final List<OperationSpan> spans = new ArrayList<>();

  @Test
  void was_available_in_quarter_seconds_in_which_an_operation_ended_ok() {
    add(0, 10, Op.Type.OK);
    add(260, 900, Op.Type.FAIL);

    Availability progress = progress();

    assertEquals(OptionalDouble.of(0.25), progress.servedFraction(0, 999 * MILLI));
    assertEquals(OptionalDouble.of(1.0), progress.servedFraction(0, 249 * MILLI));
    assertEquals(OptionalDouble.of(0.0), progress.servedFraction(250 * MILLI, 999 * MILLI));
  }

  @Test
  void is_not_measured_where_nobody_asked() {
    add(0, 10, Op.Type.OK);
    add(5_000, 5_010, Op.Type.OK);

    assertEquals(OptionalDouble.empty(), progress().servedFraction(1_000 * MILLI, 2_000 * MILLI));
    assertEquals(OptionalDouble.of(1.0), progress().servedFraction(0, 6_000 * MILLI));
    assertEquals("> 99 %", FaultImpact.percent(OptionalDouble.of(0.999)));
  }

  @Test
  void counts_what_began_and_ended_within_a_fault() {
    add(900, 1_100, Op.Type.OK);
    add(1_000, 1_100, Op.Type.OK);
    add(1_200, 1_300, Op.Type.FAIL);
    add(1_900, 2_100, Op.Type.OK);

    assertEquals(1, progress().impactOf(fault(1_000, 2_000)).okDuring());
  }

  @Test
  void recovered_at_once_if_the_first_success_after_a_fault_came_under_the_next_one() {
    assertEquals(
        "at once", new FaultImpact(1, OptionalLong.of(0), OptionalDouble.empty()).recoveryLabel());
    assertEquals(
        "never", new FaultImpact(1, OptionalLong.empty(), OptionalDouble.empty()).recoveryLabel());
  }

  @Test
  void recovered_when_the_first_operation_that_began_after_the_fault_ended_ok() {
    add(1_900, 2_001, Op.Type.OK);
    add(2_000, 2_900, Op.Type.OK);
    add(2_100, 2_300, Op.Type.OK);

    assertEquals(
        OptionalLong.of(300 * MILLI), progress().impactOf(fault(1_000, 2_000)).nanosToFirstOk());
    assertTrue(progress().impactOf(fault(1_000, 2_500)).nanosToFirstOk().isEmpty());
  }

  @Test
  void is_not_late_by_the_time_in_which_other_faults_were_in_force() {
    add(2_100, 2_200, Op.Type.FAIL);
    add(5_000, 5_100, Op.Type.OK);
    FaultPeriod first = fault(1_000, 2_000);

    Availability progress =
        progress(fault(4_000, 4_500), first, fault(1_500, 3_000), fault(6_000, 7_000));

    assertEquals(OptionalLong.of(1_600 * MILLI), progress.impactOf(first).nanosToFirstOk());
  }

  private void add(long from, long to, Op.Type outcome) {
    spans.add(new OperationSpan(op(from, Op.Type.INVOKE), op(to, outcome)));
  }

  private Op op(long millis, Op.Type type) {
    return new Op(0, millis * MILLI, spans.size(), type, "read", null, null, Map.of());
  }

  private Availability progress(FaultPeriod... faults) {
    return new Availability(spans, List.of(faults));
  }

  private static FaultPeriod fault(long from, long to) {
    return new FaultPeriod(
        "kill",
        "kill n1",
        from * MILLI,
        from * MILLI,
        to * MILLI,
        new FaultPeriod.Proof(true, true, true, List.of()),
        FaultExposure.FULL);
  }
}
