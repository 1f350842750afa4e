package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.ProvenFaults;
import minos.fault.Situation;
import minos.fault.schedule.StoreView;
import minos.run.StoreMemory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The count of reached situations")
class SituationCounterTest {
  private final StoreMemory memory = new StoreMemory();
  private final SituationCounter counter = new SituationCounter(List.of("n1", "n2", "n3"), memory);
  private final List<FaultRecord> faults = new ArrayList<>();
  private long nanos;

  @BeforeEach
  void elect() {
    see(Kind.LEADER, "n1");
  }

  @Test
  void has_nothing_for_a_node_that_missed_no_change() {
    restart(kill("n2"));
    see(Kind.WRITE, "n1");
    see(Kind.LEADER, "n2");

    assertEquals(Map.of(), counter.counts());
  }

  @Test
  void tells_a_snapshot_from_a_diff() {
    restart(lag("n2"));
    see(Kind.SNAPSHOT_INSTALL, "n2");
    see(Kind.LEADER, "n2");
    see(Kind.WRITE, "n2");

    assertEquals(Map.of(Situation.LED_AFTER_SNAPSHOT, 1), counter.counts());
  }

  @Test
  void follows_a_whole_succession_and_shares_it_with_other_runs() {
    restart(lag("n2"));
    crashAtCall("n2");
    int voter = lag("n3");
    kill("n1");
    restart(voter);
    crashAtCall("n3");
    see(Kind.LEADER, "n2");
    see(Kind.WRITE, "n2");
    see(Kind.WRITE, "n2");

    assertEquals(
        Map.of(
            Situation.STRUCK_IN_CATCH_UP,
            1,
            Situation.STRUCK_IN_ELECTION,
            1,
            Situation.LED_AFTER_DIFF,
            1,
            Situation.SERVED_LAGGING_NODE,
            1),
        memory.situations());
  }

  private int lag(String node) {
    int fault = kill(node);
    see(Kind.WRITE, "n1");
    return fault;
  }

  private int kill(String node) {
    return inject("kill-" + node, new FaultValue.Nodes(List.of(node)));
  }

  private void crashAtCall(String node) {
    CallPoint point = CallPoint.parse("armed; before 'fsync vote'; hold 0 ms; kill").orElseThrow();
    restart(
        inject(
            "crash-at-call-" + node,
            new FaultValue.Changes(Map.of(node, new NodeChange.AtCall(point)))));
  }

  private int inject(String label, FaultValue value) {
    faults.add(ProvenFaults.active(label, value));
    counter.onFaultsChanged(faults, ++nanos);
    return faults.size() - 1;
  }

  private void restart(int fault) {
    faults.set(fault, ProvenFaults.healed(faults.get(fault)));
    counter.onFaultsChanged(faults, ++nanos);
  }

  private void see(Kind kind, String node) {
    nanos++;
    counter.onEvent(kind, new StoreView.SeenEvent(node, nanos, nanos));
  }
}
