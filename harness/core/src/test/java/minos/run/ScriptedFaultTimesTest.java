package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.Node.State;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A fault of a script, where servers take long to start")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScriptedFaultTimesTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  @Test
  void begins_while_another_node_still_starts_and_is_not_undone_by_that() {
    State[] seen = {State.RUNNING};
    runs.time.after(13 * SECOND, () -> seen[0] = runs.system.servers.get(1).state);

    // n1 is down from 3 s and starts from 6 s to 12 s; n2 is down from 8 s.
    List<FaultRecord> faults =
        run(List.of(1, 6, 1, 1), fault("kill-n1", 2, 6), fault("kill-n2", 7, 15));

    assertEquals(
        List.of(2.0, 7.0), faults.stream().map(it -> seconds(it.requestedNanos())).toList());
    assertEquals(12.0, seconds(healed(faults.get(0))));
    assertEquals(State.GONE, seen[0], "the end of the first fault leaves the second alone");
    assertEquals(16.0, seconds(healed(faults.get(1))));
  }

  @Test
  void waits_for_what_touches_the_same_node() {
    List<FaultRecord> faults =
        run(List.of(1, 6, 1, 1), fault("kill-n1", 2, 6), fault("pause-n1", 7, 15));

    assertEquals(
        List.of(2.0, 12.0), faults.stream().map(it -> seconds(it.requestedNanos())).toList());
  }

  @Test
  void begins_and_ends_while_members_are_being_changed() {
    List<FaultRecord> faults =
        run(List.of(6, 1, 1, 1), fault("members-remove-n1", 2, 15), fault("partition-n2", 4, 7));

    assertEquals(
        List.of(2.0, 4.0), faults.stream().map(it -> seconds(it.requestedNanos())).toList());
    assertEquals(8.0, seconds(healed(faults.get(1))));
  }

  @Test
  void waits_where_nobody_knows_yet_whom_it_hits() {
    List<FaultRecord> faults =
        run(List.of(1, 6, 1, 1), fault("kill-n1", 2, 6), fault("kill-one", 7, 15));

    assertEquals(12.0, seconds(faults.get(1).requestedNanos()));
  }

  @Test
  void takes_the_later_operations_of_a_replay_with_it_if_its_event_is_late() {
    runs.opScript = Optional.of(new OpScript(List.of(write(4), write(8)), List.of()));
    FaultScript.Entry afterWrite =
        new FaultScript.Entry(
            Fault.byLabel("pause-n2").orElseThrow(),
            2 * SECOND,
            OptionalLong.of(3 * SECOND),
            Optional.of(new FaultTrigger(StoreEvent.Kind.WRITE, 0)));

    List<FaultRecord> faults = run(List.of(0, 0, 0, 0), afterWrite, fault("pause-n3", 7, 9));

    assertEquals(
        List.of(4.0, 9.0), faults.stream().map(it -> seconds(it.requestedNanos())).toList());
    assertEquals(1, faults.get(1).availability().operations());
  }

  private static Op write(long second) {
    return new Op(0, second * SECOND, 0, Op.Type.INVOKE, "write", 0L, second, Map.of());
  }

  private List<FaultRecord> run(List<Integer> seconds, FaultScript.Entry... faults) {
    runs.faultScript = Optional.of(new FaultScript("s", List.of(faults)));
    return runs.runner(new SlowNemesisTime(runs.time, new ArrayDeque<>(seconds))).run().faults();
  }

  private static FaultScript.Entry fault(String label, long begin, long end) {
    return new FaultScript.Entry(
        Fault.byLabel(label).orElseThrow(), begin * SECOND, OptionalLong.of(end * SECOND));
  }

  private static long healed(FaultRecord fault) {
    Long healed = fault.healedNanos();
    return healed == null ? -1 : healed;
  }

  /** To the nearest tenth. */
  private static double seconds(long nanos) {
    return Math.round(10.0 * nanos / SECOND) / 10.0;
  }
}
