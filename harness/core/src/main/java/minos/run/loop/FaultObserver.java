package minos.run.loop;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.history.Op;
import minos.run.OperationEffect;

/**
 * Finds out whether clients could have seen the harm of each fault: a change was acknowledged
 * before it, nodes on each side were asked during it, and a changed object was read after it. Used
 * on the run's event loop.
 */
final class FaultObserver {
  /** The precision with which attempts are remembered: one bit per node for each such period. */
  private static final long SLOT_NANOS = 10_000_000;

  /** A request that begins as shortly before a healing says nothing about the fault. */
  private static final long ANSWER_NANOS = 500_000_000;

  private static final long PERIOD_NANOS = 100_000_000;

  /** Many stores that sync late do so once a second. */
  private static final long RECENT_NANOS = 1_000_000_000;

  private static final long NEVER = Long.MIN_VALUE;

  private final Cluster cluster;
  private final List<String> nodes;
  private final OverwriteGuard guard;
  private final StoreEvents events = new StoreEvents();
  private final Map<String, Attempts> attempts = new HashMap<>();
  private final Set<Object> changed = new HashSet<>();

  /** How many operations began in each period. */
  private final NavigableMap<Long, Integer> begun = new TreeMap<>();

  /** The slots in which a change was acknowledged. */
  private final BitSet acknowledged = new BitSet();

  private long firstChangeEnded = Long.MAX_VALUE;
  private long lastChangeBegan = NEVER;
  private long lastReadBegan = NEVER;

  /** Nodes that cannot acknowledge a change now, with the position of the fault that says so. */
  private final Map<String, Integer> silent = new HashMap<>();

  private long silentSince;

  /** For each fault by its position, a node that acknowledged a change although it was down. */
  private final Map<Integer, String> disproven = new HashMap<>();

  /** When a node had requests of clients. */
  private static final class Attempts {
    private final BitSet slots = new BitSet();
    private int open;
  }

  FaultObserver(Cluster cluster) {
    this.cluster = cluster;
    this.guard = new OverwriteGuard(2 * cluster.takeover().toNanos());
    this.nodes = cluster.roles().clientNodes();
  }

  /**
   * @param node to which the operation is sent; empty if its client chooses
   */
  void invoked(String node) {
    attempts.computeIfAbsent(node, any -> new Attempts()).open++;
  }

  void completed(Op invocation, String node, Op.Type outcome, long nanos) {
    Attempts own = attempts.computeIfAbsent(node, any -> new Attempts());
    own.open--;
    begun.merge(invocation.time() / PERIOD_NANOS, 1, Integer::sum);
    own.slots.set(slot(invocation.time()), slot(nanos) + 1);
    if (outcome != Op.Type.OK) {
      return;
    }
    guard.succeeded(invocation);
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    if (effect.reads()
        && OperationEffect.objects(invocation, true).stream().anyMatch(this::isChanged)) {
      lastReadBegan = Math.max(lastReadBegan, invocation.time());
    }
    if (effect.changes()) {
      changed.addAll(OperationEffect.objects(invocation, false));
      acknowledged.set(slot(nanos));
      firstChangeEnded = Math.min(firstChangeEnded, nanos);
      lastChangeBegan = Math.max(lastChangeBegan, invocation.time());
      Integer fault = silent.get(node);
      if (fault != null && invocation.time() > silentSince) {
        disproven.putIfAbsent(fault, node);
      }
      events.add(new StoreEvent(StoreEvent.Kind.WRITE, node), nanos, invocation.time());
    }
  }

  /** A read without a key, such as a watch, is about all objects. */
  private boolean isChanged(Object object) {
    return object.equals(OperationEffect.ONLY_OBJECT)
        ? !changed.isEmpty()
        : changed.contains(object);
  }

  OverwriteGuard guard() {
    return guard;
  }

  StoreEvents events() {
    return events;
  }

  boolean hasSeenChange() {
    return lastChangeBegan != NEVER;
  }

  private static int slot(long nanos) {
    return (int) Math.min(Integer.MAX_VALUE - 1, nanos / SLOT_NANOS);
  }

  /** Whether a fault has cut the power of all nodes right after an acknowledged change. */
  boolean isBlackoutAfterChange(FaultRecord fault) {
    Long applied = fault.appliedNanos();
    return applied != null
        && fault.isBlackout(cluster.roles())
        && acknowledged.previousSetBit(slot(applied))
            >= slot(Math.max(0, fault.askedNanos() - RECENT_NANOS));
  }

  /** Stops expecting silence, since the nemesis may now restart nodes. */
  void nemesisBegan() {
    silent.clear();
  }

  /**
   * Expects silence from the nodes that were just killed or paused. A driver may turn to another
   * node by itself, so this counts only if all are down, or if nothing else proves the fault.
   */
  void faultBegan(List<FaultRecord> faults, long nanos) {
    FaultRecord fault = faults.getLast();
    if (fault.proven()
        && Set.of(Fault.Family.KILL, Fault.Family.PAUSE).contains(fault.fault().family())) {
      silentSince = nanos;
      cluster.nodes().stream()
          .filter(node -> fault.nodes().contains(node.name()))
          .filter(node -> fault.nodes().containsAll(nodes) || !node.isKnownToServe())
          .forEach(node -> silent.put(node.name(), faults.size() - 1));
    }
  }

  /**
   * Whether clients have made a change and read a changed object since the last fault was healed.
   */
  boolean isReadyForFault(List<FaultRecord> earlier) {
    OptionalLong healed =
        earlier.stream()
            .filter(FaultRecord::proven)
            .map(FaultRecord::healedNanos)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .max();
    return healed.isEmpty()
        ? hasSeenChange()
        : Math.min(lastChangeBegan, lastReadBegan) >= healed.getAsLong();
  }

  /**
   * The nodes of a side of the fault that no client has asked during it; empty if there is none.
   */
  Optional<List<String>> unaskedSide(FaultRecord fault) {
    Long applied = fault.appliedNanos();
    if (applied == null || !fault.proven()) {
      return Optional.empty();
    }
    long end = Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE);
    Predicate<String> wasAsked =
        node -> {
          Attempts own = attempts.get(node);
          int next = own == null ? -1 : own.slots.nextSetBit(slot(applied));
          return (next >= 0 && next <= slot(end)) || (own != null && own.open > 0);
        };
    // Clients that choose their nodes themselves may have been anywhere.
    return wasAsked.test("")
        ? Optional.empty()
        : fault.sides(nodes).stream().filter(side -> side.stream().noneMatch(wasAsked)).findFirst();
  }

  /** Adds to the record of a fault how many operations the store should have served during it. */
  FaultRecord withOperationsAfterTakeover(FaultRecord fault) {
    long applied = Objects.requireNonNullElse(fault.appliedNanos(), 0L);
    long from = Math.ceilDiv(applied + cluster.takeover().toNanos(), PERIOD_NANOS);
    long to = (applied + fault.inForceNanos() - ANSWER_NANOS) / PERIOD_NANOS;
    return fault.withOperationsAfterTakeover(
        begun.subMap(from, Math.max(from, to)).values().stream().mapToLong(it -> it).sum());
  }

  /** Adds to the records of all faults what clients saw of them. */
  List<FaultRecord> judged(List<FaultRecord> faults) {
    return IntStream.range(0, faults.size()).mapToObj(at -> judged(at, faults.get(at))).toList();
  }

  private FaultRecord judged(int position, FaultRecord fault) {
    String node = disproven.get(position);
    return node != null
        ? fault.disproven(
            node + " still acknowledged changes, so another process serves its clients")
        : whyUnobserved(fault).map(fault::unobserved).orElse(fault);
  }

  private Optional<String> whyUnobserved(FaultRecord fault) {
    Long applied = fault.appliedNanos();
    Long healed = fault.healedNanos();
    if (applied == null || healed == null || !fault.proven()) {
      return Optional.empty();
    }
    if (firstChangeEnded > applied) {
      return Optional.of("no change had been acknowledged before it");
    }
    if (fault.isBlackout(cluster.roles()) && !isBlackoutAfterChange(fault)) {
      return Optional.of("no change had been acknowledged in the second before it");
    }
    if (fault.service().operations() == 0) {
      return Optional.of("no client had an open operation during it");
    }
    return unaskedSide(fault)
        .map(side -> "no client asked " + String.join(" or ", side) + " during it")
        .or(() ->
            lastReadBegan < healed
                ? Optional.of("no changed object was read after it")
                : Optional.empty());
  }
}
