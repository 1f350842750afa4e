package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Deployment;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("After a dense round")
class StuckStoreTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Roles ROLES = Roles.singleRole(Deployment.nodeNames(3));
  private static final List<NamedFaults> KINDS =
      NamedFaults.parse("kill", new FaultSupport(3, Map.of()));

  @Test
  void no_fault_follows_while_writes_keep_failing() {
    assertInstanceOf(Next.Await.class, recovering(5, 100).next(101 * SECOND));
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
    assertInstanceOf(Next.Await.class, recovering(5, 6).next(14 * SECOND));
  }

  /** A schedule that has waited for the store's recovery since second 10. */
  private static RoundSchedule recovering(long lastWriteSecond, long lastFailureSecond) {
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
            List.of(),
            SECOND,
            new StoreView.TestCoverage(KINDS, true, Map.of(), Set.of()));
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
