package minos.run.loop;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.Situation;
import minos.fault.schedule.StoreView;
import minos.run.StoreMemory;

/**
 * Counts the {@link Situation}s that a run actually reached, regardless of the schedule's plan. A
 * situation is a cluster state that takes several faults in the right order, such as the election
 * of a node that had lagged. Used on the run's event loop.
 */
final class SituationCounter {
  private final List<String> nodes;
  private final StoreMemory storeMemory;
  private final Map<Situation, Integer> counts = new EnumMap<>(Situation.class);

  /** Since when each node is isolated: down, paused, or on the smaller side of a partition. */
  private final Map<String, Long> isolatedSince = new HashMap<>();

  /** The isolated nodes that have missed a write. */
  private final Set<String> lagging = new HashSet<>();

  /**
   * For each node that has lagged since it was last leader, the situation to count if it is
   * elected.
   */
  private final Map<String, Situation> situationIfElected = new HashMap<>();

  /** The lagging nodes that have rejoined since the latest write. */
  private final Set<String> rejoined = new HashSet<>();

  /** The indices of the faults that are already counted. */
  private final BitSet countedFaults = new BitSet();

  private String leader = "";

  /** Whether the current leader had lagged before its election. */
  private boolean hasLeaderLagged;

  /** Whether the leader is isolated, and no successor has acknowledged a write yet. */
  private boolean isElecting;

  SituationCounter(List<String> nodes, StoreMemory storeMemory) {
    this.nodes = nodes;
    this.storeMemory = storeMemory;
  }

  /** Called with all faults whenever a fault begins or ends. */
  void onFaultsChanged(List<FaultRecord> faults, long nowNanos) {
    Set<String> isolated =
        faults.stream()
            .filter(fault -> !fault.healed())
            .flatMap(fault -> fault.unavailableNodes(nodes).stream())
            .collect(Collectors.toSet());
    isolatedSince.keySet().retainAll(isolated);
    isolated.forEach(node -> isolatedSince.putIfAbsent(node, nowNanos));
    rejoined.addAll(lagging);
    rejoined.removeAll(isolated);
    lagging.retainAll(isolated);
    isElecting |= isolated.contains(leader);
    for (int faultIndex = 0; faultIndex < faults.size(); faultIndex++) {
      FaultRecord fault = faults.get(faultIndex);
      FaultValue value = fault.value();
      if (value != null && fault.effective() && !countedFaults.get(faultIndex)) {
        countedFaults.set(faultIndex);
        value
            .callPoints()
            .filter(SituationCounter::disruptsCall)
            .forEach(point -> onSystemCallFault(point, fault.nodes()));
      }
    }
  }

  private static boolean disruptsCall(CallPoint point) {
    return point.action() != CallPoint.Action.GO_ON;
  }

  private void onSystemCallFault(CallPoint point, Set<String> hitNodes) {
    if (point.timing() == CallPoint.Timing.AFTER_RESTART) {
      count(Situation.STRUCK_IN_RECOVERY);
    } else if (isElecting) {
      count(Situation.STRUCK_IN_ELECTION);
    } else if (point.timing() == CallPoint.Timing.ARMED
        && situationIfElected.keySet().containsAll(hitNodes)) {
      // An armed fault waits for its system call while other faults go on. All nodes that this
      // one hit had lagged, so they count as catching up.
      count(Situation.STRUCK_IN_CATCH_UP);
    }
  }

  void onEvent(StoreEvent.Kind kind, StoreView.SeenEvent event) {
    if (kind == StoreEvent.Kind.WRITE) {
      onWrite(event.beganNanos());
    } else if (kind == StoreEvent.Kind.LEADER) {
      onElection(event.node());
    } else if (kind == StoreEvent.Kind.SNAPSHOT_INSTALL) {
      situationIfElected.replace(event.node(), Situation.LED_AFTER_SNAPSHOT);
    }
  }

  private void onElection(String node) {
    Situation reached = situationIfElected.remove(node);
    boolean isLaggedLeaderReelected = hasLeaderLagged && node.equals(leader);
    hasLeaderLagged = reached != null || isLaggedLeaderReelected;
    leader = node;
    if (reached != null) {
      count(reached);
    }
  }

  private void onWrite(long beganNanos) {
    isolatedSince.forEach((node, since) -> {
      boolean hasMissedWrite = beganNanos > since;
      if (hasMissedWrite && !lagging.contains(node)) {
        lagging.add(node);
        // Assume a catch-up from the log (a "diff"), until the node installs a snapshot.
        situationIfElected.put(node, Situation.LED_AFTER_DIFF);
      }
    });
    if (isolatedSince.containsKey(leader)) {
      return; // The isolated leader's successor is not known yet.
    }
    rejoined.remove(leader);
    if (hasLeaderLagged && !rejoined.isEmpty()) {
      count(Situation.SERVED_LAGGING_NODE);
    }
    rejoined.clear();
    isElecting = false;
  }

  private void count(Situation situation) {
    counts.merge(situation, 1, Integer::sum);
    storeMemory.addSituation(situation, 1);
  }

  Map<Situation, Integer> counts() {
    return new EnumMap<>(counts);
  }
}
