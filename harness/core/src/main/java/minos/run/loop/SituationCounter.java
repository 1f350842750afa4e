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
 * Counts the {@link Situation}s that a run has reached, by what the store did and not by what the
 * schedule planned. Used on the run's event loop.
 */
final class SituationCounter {
  private final List<String> nodes;
  private final StoreMemory memory;
  private final Map<Situation, Integer> counts = new EnumMap<>(Situation.class);

  /** When each node that is away has left. */
  private final Map<String, Long> awaySince = new HashMap<>();

  /** The nodes that are away, and have missed a change. */
  private final Set<String> lagging = new HashSet<>();

  /** The nodes that have lagged since they last led, with what their election would count as. */
  private final Map<String, Situation> heirs = new HashMap<>();

  /** The nodes that have returned from lagging since the latest change. */
  private final Set<String> returned = new HashSet<>();

  /** The positions of the faults at system calls that are counted already. */
  private final BitSet countedFaults = new BitSet();

  private String leader = "";
  private boolean hasLeaderLagged;

  /** Whether a majority has acknowledged no change since the leader left. */
  private boolean isElecting;

  SituationCounter(List<String> nodes, StoreMemory memory) {
    this.nodes = nodes;
    this.memory = memory;
  }

  /** Gets all faults of the run whenever one has begun or ended. */
  void onFaults(List<FaultRecord> faults, long nanos) {
    Set<String> away =
        faults.stream()
            .filter(fault -> !fault.healed())
            .flatMap(fault -> fault.nodesTakenAway(nodes).stream())
            .collect(Collectors.toSet());
    awaySince.keySet().retainAll(away);
    away.forEach(node -> awaySince.putIfAbsent(node, nanos));
    returned.addAll(lagging);
    returned.removeAll(away);
    lagging.retainAll(away);
    isElecting |= away.contains(leader);
    for (int position = 0; position < faults.size(); position++) {
      FaultRecord fault = faults.get(position);
      FaultValue value = fault.value();
      if (value != null && fault.proven() && !countedFaults.get(position)) {
        countedFaults.set(position);
        value
            .callPoints()
            .filter(point -> point.then() != CallPoint.Then.GO_ON)
            .forEach(point -> onStrike(point, fault.nodes()));
      }
    }
  }

  private void onStrike(CallPoint point, Set<String> struck) {
    if (point.when() == CallPoint.When.AFTER_RESTART) {
      count(Situation.STRUCK_IN_RECOVERY);
    } else if (isElecting) {
      count(Situation.STRUCK_IN_ELECTION);
    } else if (point.when() == CallPoint.When.ARMED && heirs.keySet().containsAll(struck)) {
      count(Situation.STRUCK_IN_CATCH_UP);
    }
  }

  void onEvent(StoreEvent.Kind kind, StoreView.Seen event) {
    if (kind == StoreEvent.Kind.WRITE) {
      onChange(event.beganNanos());
    } else if (kind == StoreEvent.Kind.LEADER) {
      onElection(event.node());
    } else if (kind == StoreEvent.Kind.SNAPSHOT_INSTALL) {
      heirs.replace(event.node(), Situation.LED_AFTER_SNAPSHOT);
    }
  }

  private void onElection(String node) {
    Situation reached = heirs.remove(node);
    hasLeaderLagged = reached != null || (hasLeaderLagged && node.equals(leader));
    leader = node;
    if (reached != null) {
      count(reached);
    }
  }

  private void onChange(long beganNanos) {
    awaySince.forEach((node, since) -> {
      if (beganNanos > since && lagging.add(node)) {
        heirs.put(node, Situation.LED_AFTER_DIFF);
      }
    });
    if (awaySince.containsKey(leader)) {
      return; // its successor is not known yet
    }
    returned.remove(leader);
    if (hasLeaderLagged && !returned.isEmpty()) {
      count(Situation.SERVED_LAGGING_NODE);
    }
    returned.clear();
    isElecting = false;
  }

  private void count(Situation situation) {
    counts.merge(situation, 1, Integer::sum);
    memory.addSituation(situation, 1);
  }

  Map<Situation, Integer> counts() {
    return new EnumMap<>(counts);
  }
}
