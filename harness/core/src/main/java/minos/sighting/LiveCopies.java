package minos.sighting;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Where each value is at this moment of a run, so that a fault can be aimed at it. Thread-safe. */
public final class LiveCopies {
  private final Map<String, NodeState> states = new HashMap<>();
  private volatile boolean hasSeenUnsyncedWrite;

  private static final class NodeState {
    private final BitSet written = new BitSet();
    private final BitSet synced = new BitSet();
    private long lastHeardNanos = Long.MAX_VALUE;
  }

  private NodeState stateOf(String node) {
    return states.computeIfAbsent(node, any -> new NodeState());
  }

  synchronized void add(MarkSighting sighting) {
    NodeState state = stateOf(sighting.node());
    if (sighting.kind() == MarkSighting.Kind.WRITTEN) {
      state.written.set(sighting.mark());
    } else if (sighting.kind() == MarkSighting.Kind.SYNCED) {
      state.synced.set(sighting.mark());
    }
  }

  synchronized void heard(String node, long nanos) {
    stateOf(node).lastHeardNanos = nanos;
  }

  /** False if Minos does not see the links of the node. */
  public synchronized boolean hasHeardNothingSince(String node, long nanos) {
    return stateOf(node).lastHeardNanos < nanos;
  }

  public synchronized boolean hasWritten(String node, int mark) {
    return stateOf(node).written.get(mark);
  }

  public synchronized boolean hasSynced(String node, int mark) {
    return stateOf(node).synced.get(mark);
  }

  /** Tells the worlds that a single sync matters for this store. */
  public void noteUnsyncedWrite() {
    hasSeenUnsyncedWrite = true;
  }

  boolean hasSeenUnsyncedWrite() {
    return hasSeenUnsyncedWrite;
  }
}
