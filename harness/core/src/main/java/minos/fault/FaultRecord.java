package minos.fault;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.Grudge;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.fault.target.ExplicitTargetNodes;
import org.jspecify.annotations.Nullable;

/**
 * What happened to one fault, for faults.json. All times are nanoseconds since the run began.
 *
 * @param value the nodes that the fault hit (possibly none), or what it did to each node
 * @param errors errors during injection and healing
 * @param exposure whether the fault hit its intended target, and whether clients could have noticed
 */
public record FaultRecord(
    Fault fault,
    @Nullable FaultValue value,
    long requestedNanos,
    Proof injection,
    Proof healing,
    List<String> errors,
    StoreAvailability availability,
    FaultExposure exposure) {
  /** In the evidence of a damage with which the server did not start. */
  public static final String NOT_RUNNING = "the node is not running";

  /**
   * Proof that a fault took effect, or that it was healed.
   *
   * @param nanos when it was proven; null if it never was
   * @param trigger the event that triggered the injection; empty if it was scheduled by time
   */
  public record Proof(@Nullable Long nanos, List<String> evidence, Optional<FaultTrigger> trigger) {
    public static final Proof NONE = new Proof(/* nanos= */ null, /* evidence= */ List.of());

    public Proof(@Nullable Long nanos, List<String> evidence) {
      this(nanos, evidence, Optional.empty());
    }

    /** A copy whose evidence no longer counts as a proof. */
    public Proof asUnproven() {
      return with(/* newNanos= */ null, evidence);
    }

    public Proof with(@Nullable Long newNanos, List<String> newEvidence) {
      return new Proof(newNanos, newEvidence, trigger);
    }
  }

  /**
   * The store's availability during a fault.
   *
   * @param operations client operations that overlapped the fault; 0 until healed
   * @param ok client operations that succeeded during the fault; 0 until healed
   * @param leavesMajority whether the store had to stay available: it was serving and kept a
   *     healthy majority
   * @param failover set when the run ends; not stored
   */
  public record StoreAvailability(
      long operations, long ok, boolean leavesMajority, Failover failover) {
    public static final StoreAvailability NONE =
        new StoreAvailability(/* operations= */ 0, /* ok= */ 0, /* leavesMajority= */ false);

    public StoreAvailability(long operations, long ok, boolean leavesMajority) {
      this(operations, ok, leavesMajority, Failover.NONE);
    }
  }

  /**
   * What clients achieved between the injection of a fault and the start of its healing.
   *
   * @param hasAckedWrite whether a write both began and succeeded in that time
   * @param lateWrites the writes that began after a failover should have ended, and early enough to
   *     finish
   */
  public record Failover(boolean hasAckedWrite, long lateWrites) {
    public static final Failover NONE =
        new Failover(/* hasAckedWrite= */ false, /* lateWrites= */ 0);
  }

  public @Nullable Long injectedNanos() {
    return injection.nanos();
  }

  public @Nullable Long healedNanos() {
    return healing.nanos();
  }

  /** The label of the actual fault: {@code kill-one} if {@code kill-leader} found no leader. */
  public String label() {
    // In a run, only a fixed minority of the nodes may lose data, so such a fault may hit other
    // nodes than the user named. The label then names the nodes that were hit.
    boolean mayBeRedirected = fault.losesData() && fault.target() instanceof ExplicitTargetNodes;
    if (mayBeRedirected && !nodes().isEmpty()) {
      return Fault.onNodes(fault.type(), nodes().stream().sorted().toList()).label();
    }
    return (exposure.missedLeader() ? fault.leaderlessVariant() : fault).label();
  }

  /** The value as stored in the history and faults.json. */
  public @Nullable Object storedValue() {
    return value == null ? null : value.storedForm();
  }

  /** Whether the fault hit its target, such as the leader or a disk that the server wrote to. */
  public boolean effective() {
    return proven() && exposure.ineffectiveReason().isEmpty();
  }

  /** Whether clients could have seen the effect of the fault. */
  public boolean observed() {
    return proven() && exposure.unobservedReason().isEmpty();
  }

  /**
   * Whether the fault cut the power of all targetable nodes. Replication hides a power loss of
   * fewer nodes.
   */
  public boolean isTotalPowerLoss(Roles roles) {
    return fault.type().losesPowerImmediately()
        && nodes().containsAll(roles.nodes(NodeRole::isFaultTarget));
  }

  /** A copy that records why clients could not have seen the fault's effect. */
  public FaultRecord asUnobserved(String why) {
    FaultExposure unobserved =
        new FaultExposure(exposure.missedLeader(), exposure.ineffectiveReason(), Optional.of(why));
    return new FaultRecord(
        fault, value, requestedNanos, injection, healing, errors, availability, unobserved);
  }

  public FaultRecord withFailover(Failover failover) {
    StoreAvailability updated =
        new StoreAvailability(
            availability.operations(), availability.ok(), availability.leavesMajority(), failover);
    return new FaultRecord(
        fault, value, requestedNanos, injection, healing, errors, updated, exposure);
  }

  /** A copy of a fault that turned out not to have taken effect. */
  public FaultRecord asDisproven(String why) {
    List<String> allErrors = Stream.concat(errors.stream(), Stream.of(why)).toList();
    return new FaultRecord(
        fault,
        value,
        requestedNanos,
        injection.asUnproven(),
        healing,
        allErrors,
        availability,
        exposure);
  }

  /**
   * Groups the nodes into the sides of a partition or, for other faults, into hit and unaffected
   * nodes.
   */
  public Collection<List<String>> sides(List<String> allNodes) {
    FaultValue targets = value;
    Function<String, Object> sideOf = nodes()::contains;
    if (fault.family() == Fault.Family.PARTITION && targets != null && !nodes().isEmpty()) {
      Grudge grudge = targets.grudge();
      // Nodes are on the same side if they are cut off from the same nodes and clients.
      sideOf =
          node ->
              Stream.concat(nodes().stream(), Stream.of(Grudge.CLIENTS))
                  .filter(other -> grudge.cuts(node, other) || grudge.cuts(other, node))
                  .toList();
    }
    return allNodes.stream()
        .collect(Collectors.groupingBy(sideOf, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** Whether the fault hit no node, for example because all possible targets were already down. */
  public boolean hitNoNode() {
    return injectedNanos() != null && FaultValue.Nodes.EMPTY.equals(value);
  }

  /** Whether a server refused to start with the file that this fault had damaged. */
  public boolean isRefusedDamage() {
    return fault.type().damagesFile()
        && injection.evidence().stream().anyMatch(line -> line.contains(NOT_RUNNING));
  }

  /** The nodes that the fault hit, even if injection partly failed; empty if none or unknown. */
  public Set<String> nodes() {
    return value == null ? Set.of() : value.nodes();
  }

  /** The error paths that the fault has taken, at most one on each node. */
  public List<ErrorPath> errorPaths() {
    return value == null || !proven()
        ? List.of()
        : value
            .callPoints()
            // A server that exits in the restart before the call leaves the call open.
            .filter(point -> !point.kind().startsWith(CallPoint.ANY_KIND_PREFIX))
            .flatMap(point -> ErrorPath.of(point).stream())
            .toList();
  }

  /** Whether the fault is proven to have taken effect on all its targets. */
  public boolean proven() {
    return !hitNoNode() && injectedNanos() != null && !injection.evidence().isEmpty();
  }

  /** How long the fault was active; 0 if its injection or its healing is not proven. */
  public long activeNanos() {
    return injectedNanos() == null || healedNanos() == null ? 0 : healedNanos() - injectedNanos();
  }

  /** Whether two faults were active at the same time, as far as is known. */
  public boolean overlaps(FaultRecord other) {
    long end = healedNanos() == null ? Long.MAX_VALUE : healedNanos();
    long endOfOther = other.healedNanos() == null ? Long.MAX_VALUE : other.healedNanos();
    return requestedNanos < endOfOther && other.requestedNanos < end;
  }

  public boolean healed() {
    return healedNanos() != null;
  }

  /** The nodes that have both a file damaged by a fault, and any fault that was not healed. */
  public static List<String> unhealedDamagedNodes(List<FaultRecord> faults) {
    List<String> unhealedNodes =
        faults.stream().filter(it -> !it.healed()).flatMap(it -> it.nodes().stream()).toList();
    return faults.stream()
        .filter(it -> it.proven() && it.fault().type().damagesFile())
        .flatMap(it -> it.nodes().stream())
        .filter(unhealedNodes::contains)
        .distinct()
        .toList();
  }

  /**
   * The nodes that are down, paused, or on the smaller side of a partition while the fault is
   * active.
   */
  public Collection<String> unavailableNodes(List<String> allNodes) {
    boolean cutsNodesOff = fault.type().denseUse() == DenseUse.CUTS_OFF_NODES;
    if (!cutsNodesOff) {
      return List.of();
    }
    if (fault.family() != Fault.Family.PARTITION) {
      return nodes();
    }
    Collection<List<String>> sides = sides(allNodes);
    return sides.size() < 2
        ? List.of()
        : Collections.min(sides, Comparator.comparingInt(List::size));
  }
}
