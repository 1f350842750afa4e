package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A script whose fault waits for an event")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScriptRoundsTest {

  private static final long SECOND = 1_000_000_000;

  /** The kill has waited from second 4 to 5. */
  private static final FaultScript SCRIPT =
      new FaultScript(
          "test",
          List.of(
              new FaultScript.Entry(
                  Fault.byLabel("kill-leader").orElseThrow(),
                  5 * SECOND,
                  OptionalLong.of(7 * SECOND),
                  Optional.of(new FaultTrigger(Kind.LEADER, SECOND)))));

  private static Next at(long nanos, long electedNanos) {
    return SCRIPT
        .schedule()
        .withView(
            new StoreView(
                Roles.singleRole(List.of()),
                Optional.empty(),
                Map.of(Kind.LEADER, new StoreView.SeenEvent("n1", electedNanos, electedNanos)),
                List.of(),
                SECOND,
                StoreView.TestCoverage.EMPTY,
                FaultBounds.NONE))
        .next(nanos);
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 4, true",
    "true, true, 5, false",
    "true, false, 1, false",
    "false, true, 1, false"
  })
  void asks_for_another_round_if_it_repeats_and_a_fault_was_not_observed(
      boolean repeats, boolean isUntested, int rounds, boolean asks) {
    List<NamedFaults> untested =
        isUntested ? List.of(new NamedFaults("kill", BuiltInFaultType.KILL.faults())) : List.of();
    var coverage =
        new StoreView.TestCoverage(untested, OpeningCoverage.NONE, Map.of(), Set.of(), Map.of());
    var view =
        new StoreView(
            Roles.singleRole(List.of()),
            Optional.empty(),
            Map.of(),
            List.of(),
            SECOND,
            coverage,
            FaultBounds.NONE);
    FaultSchedule schedule = new FaultScript("test", SCRIPT.entries(), repeats).schedule();

    long nanos = 0;
    for (int actions = 0; actions < 2 * rounds; nanos += SECOND) {
      schedule =
          switch (schedule.withView(view).next(nanos)) {
            case Next.Begin begin -> {
              actions++;
              yield begin.remaining();
            }
            case Next.WaitForTime wait -> wait.remaining();
            case Next.WaitForEvent wait -> wait.remaining();
            case Next.Done done -> throw new AssertionError("the script has ended early");
          };
    }

    assertEquals(asks, schedule.withView(view).hasPendingFaults());
  }

  @Test
  void ignores_an_event_from_before_its_wait() {
    assertInstanceOf(Next.WaitForTime.class, at(3 * SECOND, 3 * SECOND));
    assertInstanceOf(Next.WaitForEvent.class, at(6 * SECOND, 3 * SECOND));
  }

  @Test
  void begins_with_the_event_and_lasts_as_long_as_before() {
    Next.Begin begin = assertInstanceOf(Next.Begin.class, at(6 * SECOND, 6 * SECOND));

    assertEquals(
        Optional.of(new FaultTrigger(Kind.LEADER, 2 * SECOND)),
        ((FaultAction.Inject) begin.action()).trigger());
    assertEquals(
        8 * SECOND,
        assertInstanceOf(Next.WaitForTime.class, begin.remaining().next(6 * SECOND)).untilNanos());
  }

  @Test
  void begins_without_the_event_in_the_end_and_does_not_claim_to_have_followed_it() {
    Next.Begin begin = assertInstanceOf(Next.Begin.class, at(9 * SECOND, 0));

    assertEquals(Optional.empty(), ((FaultAction.Inject) begin.action()).trigger());
  }
}
