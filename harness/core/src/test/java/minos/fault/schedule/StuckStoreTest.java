package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Under dense faults")
class StuckStoreTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Roles ROLES = Roles.singleRole(Deployment.nodeNames(3));
  private static final List<NamedFaults> KINDS =
      NamedFaults.parse("kill", new FaultSupport(3, Map.of()));

  @Test
  void no_fault_follows_while_writes_keep_failing() {
    assertInstanceOf(Next.WaitForEvent.class, recovering(5, 100).next(101 * SECOND));
  }

  @Test
  void the_next_round_begins_once_a_write_succeeds() {
    assertInstanceOf(Next.Begin.class, recovering(99, 100).next(101 * SECOND));
  }

  @Test
  void the_next_round_begins_if_the_workload_has_stopped_writing() {
    assertInstanceOf(Next.Begin.class, recovering(5, 6).next(18 * SECOND));
  }

  @Test
  void no_fault_follows_before_a_hanging_write_can_time_out() {
    assertInstanceOf(Next.WaitForEvent.class, recovering(5, 6).next(14 * SECOND));
  }

  @Test
  void a_leader_that_takes_no_writes_is_not_deposed_before_its_follower_is_back() {
    RoundSchedule stuck = recovering(5, 11);
    RoundStep killLeader =
        new RoundStep.Inject(
            (view, electionNanos) -> Fault.onNodes(BuiltInFaultType.KILL, List.of("n1")), true);
    List<RoundStep> steps =
        List.of(
            new RoundStep.Await(Kind.WRITE, RoundStep.Purpose.MAJORITY),
            killLeader,
            restart(2),
            restart(1));
    RoundPosition position = RoundPosition.atStartOf(steps).startStepAt(10 * SECOND);

    Next next =
        new RoundSchedule(stuck.rounds(), stuck.electionTime(), position, stuck.view())
            .next(20 * SECOND);

    Next.Begin begin = assertInstanceOf(Next.Begin.class, next);
    assertEquals(restart(1).action(), begin.action());
    assertEquals(
        List.of(
            new RoundStep.Await(Kind.WRITE, RoundStep.Purpose.RECOVERY), killLeader, restart(2)),
        ((RoundSchedule) begin.remaining()).position().remainingSteps());
  }

  @Test
  void a_failed_restart_is_retried_before_the_next_fault() {
    FaultRecord kill =
        new FaultRecord(
            Fault.onNodes(BuiltInFaultType.KILL, List.of("n3")),
            new FaultValue.Nodes(List.of("n3")),
            0,
            new FaultRecord.Proof(SECOND, List.of("n3: GONE")),
            FaultRecord.Proof.NONE,
            List.of("n3 ended before it was ready"),
            FaultRecord.StoreAvailability.NONE,
            FaultExposure.FULL);

    Next next = recovering(99, 100, kill).next(101 * SECOND);

    assertEquals(
        new FaultAction.Heal(Fault.Family.KILL), assertInstanceOf(Next.Begin.class, next).action());
  }

  private static RoundStep.Perform restart(long faultNumber) {
    return new RoundStep.Perform(
        new FaultAction.Heal(Fault.Family.KILL, OptionalLong.of(faultNumber)), true, false);
  }

  /** A schedule that has waited for the store's recovery since second 10. */
  private static RoundSchedule recovering(
      long lastWriteSecond, long lastFailureSecond, FaultRecord... unhealed) {
    RoundSchedule dense =
        (RoundSchedule) DenseRounds.schedule(KINDS, ROLES, Optional.empty(), new Seed(1));
    RoundStep wait = new RoundStep.Await(Kind.WRITE, RoundStep.Purpose.RECOVERY);
    StoreView view =
        new StoreView(
            ROLES,
            Optional.of("n1"),
            Map.of(
                Kind.WRITE,
                eventAt(lastWriteSecond),
                Kind.FAILED_WRITE,
                eventAt(lastFailureSecond)),
            List.of(unhealed),
            SECOND,
            new StoreView.TestCoverage(
                KINDS,
                OpeningCoverage.NONE.withPowerLossOfAllNodes(),
                Map.of(),
                Set.of(),
                Map.of()),
            FaultBounds.NONE);
    return new RoundSchedule(
        dense.rounds(),
        dense.electionTime(),
        RoundPosition.atStartOf(List.of(wait)).startStepAt(10 * SECOND),
        view);
  }

  private static StoreView.SeenEvent eventAt(long second) {
    return new StoreView.SeenEvent("n1", second * SECOND, second * SECOND);
  }
}
