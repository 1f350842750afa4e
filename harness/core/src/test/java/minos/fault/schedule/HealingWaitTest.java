package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import minos.fault.schedule.FaultSchedule.Next;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A scripted fault that lasts until an event")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HealingWaitTest {
  private static final long SECOND = 1_000_000_000;
  private static final long LINGER = SECOND / 5;

  private FaultSchedule schedule = FaultSchedule.NONE;
  private final Map<Kind, StoreView.SeenEvent> events = new EnumMap<>(Kind.class);
  private String leader = "n1";
  private List<String> paused = List.of("n1");
  private List<FaultRecord> otherFaults = List.of();

  /** Injects a pause that is scripted from second 1 to 2. The store has 3 s for a failover. */
  private void pauseUntil(Kind... until) {
    var pause =
        new FaultScript.Entry(
            Fault.byLabel("pause-leader").orElseThrow(), SECOND, OptionalLong.of(2 * SECOND));
    schedule = new FaultScript("test", List.of(pause.lastingUntil(Set.of(until)))).schedule();
    schedule = assertInstanceOf(Next.Begin.class, at(SECOND)).remaining();
  }

  private Next at(long nanos) {
    List<FaultRecord> active = new ArrayList<>(otherFaults);
    active.add(ProvenFaults.active("pause-leader", new FaultValue.Nodes(paused)));
    var view =
        new StoreView(
            Roles.singleRole(List.of("n1", "n2", "n3")),
            Optional.of(leader),
            Map.copyOf(events),
            active,
            3 * SECOND,
            StoreView.TestCoverage.EMPTY,
            FaultBounds.NONE);
    Next next = schedule.withView(view).next(nanos);
    if (next instanceof Next.WaitForEvent wait) {
      schedule = wait.remaining();
    } else if (next instanceof Next.WaitForTime wait) {
      schedule = wait.remaining();
    }
    return next;
  }

  private void see(Kind kind, long nanos) {
    events.put(kind, new StoreView.SeenEvent("n2", nanos, nanos));
    leader = kind == Kind.LEADER ? "n2" : leader;
  }

  private Kind awaitedAt(long nanos) {
    return assertInstanceOf(Next.WaitForEvent.class, at(nanos)).event();
  }

  @Test
  void waits_for_a_late_election_and_for_a_write_after_it_and_shifts_later_steps() {
    pauseUntil(Kind.LEADER, Kind.WRITE);
    see(Kind.WRITE, SECOND + 1);

    assertEquals(Kind.LEADER, awaitedAt(2 * SECOND));
    see(Kind.LEADER, 3 * SECOND);
    assertEquals(Kind.WRITE, awaitedAt(3 * SECOND));
    see(Kind.WRITE, 4 * SECOND);
    assertInstanceOf(Next.WaitForTime.class, at(4 * SECOND));
    Next.Begin heal = assertInstanceOf(Next.Begin.class, at(4 * SECOND + LINGER));
    assertEquals(2 * SECOND + LINGER, heal.remaining().shiftNanos());
  }

  @Test
  void ends_on_time_if_its_events_have_come() {
    pauseUntil(Kind.LEADER, Kind.WRITE);
    see(Kind.LEADER, SECOND + 1);
    see(Kind.WRITE, SECOND + 2);

    assertInstanceOf(Next.Begin.class, at(2 * SECOND));
  }

  @Test
  void waits_no_longer_than_a_failover() {
    pauseUntil(Kind.LEADER);

    assertEquals(Kind.LEADER, awaitedAt(2 * SECOND));
    assertInstanceOf(Next.WaitForTime.class, at(5 * SECOND));
    assertInstanceOf(Next.Begin.class, at(5 * SECOND + LINGER));
  }

  @Test
  void does_not_provoke_an_election_that_the_failed_run_did_not_have() {
    pauseUntil(Kind.WRITE);

    assertInstanceOf(Next.Begin.class, at(2 * SECOND));
  }

  @Test
  void waits_for_nothing_while_a_server_refuses_its_damaged_file() {
    otherFaults = List.of(ProvenFaults.damage(FaultRecord.NOT_RUNNING));
    pauseUntil(Kind.LEADER, Kind.WRITE);

    assertInstanceOf(Next.Begin.class, at(2 * SECOND));
  }

  @Test
  void waits_for_nothing_without_a_majority() {
    paused = List.of("n1", "n2");
    pauseUntil(Kind.LEADER, Kind.WRITE);

    assertInstanceOf(Next.Begin.class, at(2 * SECOND));
  }
}
