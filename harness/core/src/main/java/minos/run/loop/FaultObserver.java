package minos.run.loop;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.cluster.capability.HasRealProcess;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.history.Op;
import minos.run.OperationEffect;

/**
 * Determines whether clients could have noticed each fault. This requires an acknowledged write
 * before the fault, requests to each <em>side</em> during it, and a read of a written object after
 * it. The sides are those of a partition or, for other faults, the hit and the unaffected nodes.
 * Used on the run's event loop.
 */
final class FaultObserver {
  /** The time resolution of request tracking: one bit per node and slot. */
  private static final long SLOT_NANOS = 10_000_000;

  /** How long a change may stay unsynced: many stores that delay fsync sync once a second. */
  private static final long RECENT_CHANGE_NANOS = 1_000_000_000;

  private static final long NEVER = Long.MIN_VALUE;

  /** The node name of requests from clients that choose the node themselves. */
  private static final String UNKNOWN_NODE = "";

  private final Cluster cluster;
  private final List<String> clientNodes;
  private final OverwriteGuard overwriteGuard;
  private final FailoverObserver failovers;
  private final SuccessStreaks streaks = new SuccessStreaks();
  private final StoreEvents events = new StoreEvents();
  private final Map<String, RequestTimes> requestsByNode = new HashMap<>();
  private final Set<Object> changedObjects = new HashSet<>();

  /** The slots in which a change was acknowledged. */
  private final BitSet acknowledgedSlots = new BitSet();

  private long firstAckNanos = Long.MAX_VALUE;
  private long lastWriteStart = NEVER;
  private long lastChangedObjectReadStart = NEVER;

  /** Maps each node that should be down to the index of its fault. */
  private final Map<String, Integer> faultByDownNode = new HashMap<>();

  private long downSinceNanos;

  /** Maps a fault's index to a node that acknowledged a write while it should have been down. */
  private final Map<Integer, String> liveNodeByFault = new HashMap<>();

  /** When a node had pending client requests. */
  private static final class RequestTimes {
    private final BitSet slots = new BitSet();
    private int pending;
  }

  FaultObserver(Cluster cluster) {
    this.cluster = cluster;
    this.overwriteGuard = new OverwriteGuard(/* limitNanos= */ 2 * failoverNanos());
    this.failovers = new FailoverObserver(failoverNanos());
    this.clientNodes = cluster.roles().clientNodes();
  }

  private long failoverNanos() {
    return cluster.takeover().toNanos();
  }

  /**
   * Records the start of an operation.
   *
   * @param node the node to which the operation is sent; empty if the client chooses
   */
  void recordInvocation(String node) {
    requestsByNode.computeIfAbsent(node, any -> new RequestTimes()).pending++;
  }

  void recordCompletion(Op invocation, String node, Op.Type outcome, long nanos) {
    RequestTimes requests = requestsByNode.computeIfAbsent(node, any -> new RequestTimes());
    requests.pending--;

    requests.slots.set(slot(invocation.time()), slot(nanos) + 1);
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    failovers.recordCompletion(invocation, effect, outcome);
    streaks.recordCompletion(invocation.f(), node, outcome);
    if (outcome != Op.Type.OK) {
      // A healthy store also fails conditional writes such as CAS, so their failures do not count.
      boolean isFailedWrite =
          outcome == Op.Type.INFO
              ? effect.mayWrite()
              : OperationEffect.isUnconditionalWrite(invocation.f());
      if (outcome == Op.Type.INFO && effect.mayWrite()) {
        overwriteGuard.onUnknownWrite(invocation, nanos);
      }
      if (isFailedWrite) {
        events.add(new StoreEvent(StoreEvent.Kind.FAILED_WRITE, node), nanos);
      }
      return;
    }
    overwriteGuard.onSuccess(invocation);
    if (effect.reads()
        && OperationEffect.accessedKeys(invocation, /* read= */ true).stream()
            .anyMatch(this::isChanged)) {
      lastChangedObjectReadStart = Math.max(lastChangedObjectReadStart, invocation.time());
    }
    if (effect.mayWrite()) {
      changedObjects.addAll(OperationEffect.accessedKeys(invocation, /* read= */ false));
      acknowledgedSlots.set(slot(nanos));
      firstAckNanos = Math.min(firstAckNanos, nanos);
      lastWriteStart = Math.max(lastWriteStart, invocation.time());
      Integer faultIndex = faultByDownNode.get(node);
      if (faultIndex != null && invocation.time() > downSinceNanos) {
        liveNodeByFault.putIfAbsent(faultIndex, node);
      }
      events.add(new StoreEvent(StoreEvent.Kind.WRITE, node), nanos, invocation.time());
    }
  }

  /** A read without a key, such as a watch, covers all objects. */
  private boolean isChanged(Object object) {
    return object.equals(OperationEffect.NO_KEY)
        ? !changedObjects.isEmpty()
        : changedObjects.contains(object);
  }

  OverwriteGuard overwriteGuard() {
    return overwriteGuard;
  }

  FailoverObserver failovers() {
    return failovers;
  }

  SuccessStreaks streaks() {
    return streaks;
  }

  StoreEvents events() {
    return events;
  }

  boolean hasAckedWrite() {
    return lastWriteStart != NEVER;
  }

  private static int slot(long nanos) {
    return (int) Math.min(Integer.MAX_VALUE - 1, nanos / SLOT_NANOS);
  }

  /** Whether a fault has cut the power of all nodes right after an acknowledged change. */
  boolean isPowerLossAfterRecentWrite(FaultRecord fault) {
    Long injectedNanos = fault.injectedNanos();
    if (injectedNanos == null || !fault.isTotalPowerLoss(cluster.roles())) {
      return false;
    }
    int lastAckSlot = acknowledgedSlots.previousSetBit(slot(injectedNanos));
    return lastAckSlot >= slot(Math.max(0, fault.requestedNanos() - RECENT_CHANGE_NANOS));
  }

  /** Stops expecting nodes to be down, since the nemesis may now restart them. */
  void onNemesisAction() {
    faultByDownNode.clear();
  }

  /**
   * Expects no acknowledgments from nodes that were just killed or paused. A client library may
   * silently switch to another node, so an acknowledgment counts against the fault only if all
   * nodes are down, or if Minos is unsure that the process it hit is the one that serves clients.
   */
  void onFaultInjected(List<FaultRecord> faults, long nanos) {
    FaultRecord fault = faults.getLast();
    if (fault.proven()
        && Set.of(Fault.Family.KILL, Fault.Family.PAUSE).contains(fault.fault().family())) {
      downSinceNanos = nanos;
      boolean areAllDown = fault.nodes().containsAll(clientNodes);
      cluster.nodes().stream()
          .filter(node -> fault.nodes().contains(node.name()))
          .filter(node ->
              areAllDown || (node instanceof HasRealProcess process && !process.isKnownToServe()))
          .forEach(node -> faultByDownNode.put(node.name(), faults.size() - 1));
    }
  }

  /**
   * Whether clients have made a change and read a changed object since the last fault was healed.
   */
  boolean isReadyForFault(List<FaultRecord> earlier) {
    OptionalLong healedNanos =
        earlier.stream()
            .filter(FaultRecord::proven)
            .map(FaultRecord::healedNanos)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .max();
    return healedNanos.isEmpty()
        ? hasAckedWrite()
        : Math.min(lastWriteStart, lastChangedObjectReadStart) >= healedNanos.getAsLong();
  }

  /** A side of the fault that got no client requests while it was active, if any. */
  Optional<List<String>> sideWithoutRequests(FaultRecord fault) {
    Long injectedNanos = fault.injectedNanos();
    if (injectedNanos == null || !fault.proven()) {
      return Optional.empty();
    }
    long end = Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE);
    Predicate<String> gotRequest =
        node -> {
          RequestTimes requests = requestsByNode.get(node);
          if (requests == null) {
            return false;
          }
          int firstBusySlot = requests.slots.nextSetBit(slot(injectedNanos));
          return (firstBusySlot >= 0 && firstBusySlot <= slot(end)) || requests.pending > 0;
        };
    // Clients that choose the node themselves may have reached any node.
    return gotRequest.test(UNKNOWN_NODE)
        ? Optional.empty()
        : fault.sides(clientNodes).stream()
            .filter(side -> side.stream().noneMatch(gotRequest))
            .findFirst();
  }

  /** Adds the clients' observations to each fault record. */
  List<FaultRecord> withObservations(List<FaultRecord> faults) {
    return IntStream.range(0, faults.size())
        .mapToObj(at -> withObservations(at, faults.get(at)))
        .toList();
  }

  private FaultRecord withObservations(int index, FaultRecord fault) {
    String node = liveNodeByFault.get(index);
    return node != null
        ? fault.asDisproven(
            node + " still acknowledged changes, so another process serves its clients")
        : whyUnobserved(fault).map(fault::asUnobserved).orElse(fault);
  }

  private Optional<String> whyUnobserved(FaultRecord fault) {
    Long injectedNanos = fault.injectedNanos();
    Long healedNanos = fault.healedNanos();
    if (injectedNanos == null || healedNanos == null || !fault.proven()) {
      return Optional.empty();
    }
    if (firstAckNanos > injectedNanos) {
      return Optional.of("no change had been acknowledged before it");
    }
    if (fault.isTotalPowerLoss(cluster.roles()) && !isPowerLossAfterRecentWrite(fault)) {
      return Optional.of("no change had been acknowledged in the second before it");
    }
    if (fault.availability().operations() == 0) {
      return Optional.of("no client had an open operation during it");
    }
    return sideWithoutRequests(fault)
        .map(side -> "no client asked " + String.join(" or ", side) + " during it")
        .or(() ->
            lastChangedObjectReadStart < healedNanos
                ? Optional.of("no changed object was read after it")
                : Optional.empty());
  }
}
