package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A fault that follows an armed fault")
class RoundScheduleTest {
  private static final long ARMED_NANOS = 100;
  private static final long NOW_NANOS = 130;

  @Test
  void has_its_call_as_the_trigger() {
    assertEquals(Optional.of(new FaultTrigger(Kind.ARMED_CALL, 30)), triggerAfterCallAt(NOW_NANOS));
  }

  @Test
  void ignores_the_call_of_an_earlier_armed_fault() {
    assertEquals(Optional.empty(), triggerAfterCallAt(ARMED_NANOS - 1));
  }

  private static Optional<FaultTrigger> triggerAfterCallAt(long callNanos) {
    Roles roles = Roles.singleRole(List.of("n1"));
    StoreView view =
        new StoreView(
            roles,
            Optional.empty(),
            Map.of(Kind.ARMED_CALL, new StoreView.SeenEvent("", callNanos, callNanos)),
            List.of(),
            1,
            StoreView.TestCoverage.EMPTY);
    Fault fault = Fault.byLabel("kill-n1").orElseThrow();
    RoundStep inject = new RoundStep.Inject((any, electionNanos) -> fault, /* awaited= */ true);
    FaultSchedule schedule =
        RoundSchedule.of(
            new DenseRounds(List.of(fault), roles, new Seed(1), PastRounds.NONE),
            ElectionTime.of(Optional.empty()),
            List.of(inject, new RoundStep.AwaitArmedFault(), inject));

    Next.Begin first = assertInstanceOf(Next.Begin.class, schedule.next(ARMED_NANOS));
    Next.Begin second =
        assertInstanceOf(Next.Begin.class, first.remaining().withView(view).next(NOW_NANOS));
    return assertInstanceOf(FaultAction.Inject.class, second.action()).trigger();
  }
}
