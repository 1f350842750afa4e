package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A fault that waits for an armed fault or an election")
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

  @Test
  void does_not_take_the_election_before_the_last_fault_for_the_next_one() {
    RoundStep wait = new RoundStep.Await(Kind.LEADER, RoundStep.Purpose.ELECTION);

    assertInstanceOf(Next.WaitForEvent.class, nextAfter(wait, Kind.LEADER, ARMED_NANOS));
    assertInstanceOf(Next.Begin.class, nextAfter(wait, Kind.LEADER, ARMED_NANOS + 1));
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "FAILED_WRITE"})
  void takes_a_refusal_as_an_answer_too_but_no_earlier_one(Kind answer) {
    RoundStep wait = new RoundStep.Await(Kind.WRITE, RoundStep.Purpose.ANY_ANSWER);

    assertInstanceOf(Next.WaitForEvent.class, nextAfter(wait, answer, NOW_NANOS - 1));
    assertInstanceOf(Next.Begin.class, nextAfter(wait, answer, NOW_NANOS));
  }

  private static Optional<FaultTrigger> triggerAfterCallAt(long callNanos) {
    Next next = nextAfter(new RoundStep.AwaitArmedFault(), Kind.ARMED_CALL, callNanos);
    Next.Begin second = assertInstanceOf(Next.Begin.class, next);
    return assertInstanceOf(FaultAction.Inject.class, second.action()).trigger();
  }

  private static Next nextAfter(RoundStep wait, Kind event, long eventNanos) {
    Roles roles = Roles.singleRole(List.of("n1"));
    StoreView view =
        new StoreView(
            roles,
            Optional.empty(),
            Map.of(event, new StoreView.SeenEvent("", eventNanos, eventNanos)),
            List.of(),
            1,
            StoreView.TestCoverage.EMPTY,
            FaultBounds.NONE);
    Fault fault = Fault.byLabel("kill-n1").orElseThrow();
    RoundStep inject = new RoundStep.Inject((any, electionNanos) -> fault, /* awaited= */ true);
    FaultSchedule schedule =
        RoundSchedule.of(
            new DenseRounds(List.of(fault), roles, new Seed(1), PastRounds.NONE),
            ElectionTime.of(Optional.empty()),
            List.of(inject, wait, inject));

    Next.Begin first = assertInstanceOf(Next.Begin.class, schedule.next(ARMED_NANOS));
    return first.remaining().withView(view).next(NOW_NANOS);
  }
}
