package minos.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.Grudge.Manner;
import minos.cluster.Trouble;
import minos.fault.Fault.Family;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.FaultTarget;
import minos.fault.target.NamedPartitionShape;
import minos.fault.target.RolePair;
import minos.fault.target.TargetChooser.RequiredState;
import minos.generate.Seed;

/**
 * A type of fault. The faults of a type share a label prefix and differ only in their targets.
 * Everything specific to a type is in its {@link FaultDefinition}; its {@link Family} decides how
 * it is injected and healed.
 */
public sealed interface FaultType permits BuiltInFaultType, CustomFaultType {
  FaultDefinition definition();

  default Family family() {
    return definition().family;
  }

  /** The type's name, as users write it: {@code kill}. */
  String label();

  /** The capability that a system needs for this type. */
  default Capability requiredCapability() {
    return definition().requiredCapability;
  }

  /** The capability that this type needs in addition to {@link #requiredCapability}. */
  default Optional<Capability> extraCapability() {
    return definition().extraCapability;
  }

  /** A description for lists and help, without the targets. */
  default String summary() {
    return definition().summary;
  }

  /** The name of the operation in the history that injects this type. */
  default String operationName() {
    return definition().operationName.orElse(label());
  }

  /** The state that a node must be in to be a target. */
  default RequiredState requiredState() {
    return definition().requiredState;
  }

  /** What this type does to packets, such as lose or delay them; empty if it is no packet fault. */
  default Optional<Trouble> packetFault() {
    return definition().packetFault;
  }

  /** Whether {@code --faults} with the family's name or {@code all} selects this type. */
  default boolean isSelectedWithFamily() {
    return definition().isSelectedWithFamily;
  }

  /**
   * False if a correct store may stay down or lose data after this fault. {@link
   * NamedFaults#AVAILABLE} selects only survivable types.
   */
  default boolean isSurvivable() {
    return definition().isSurvivable;
  }

  /** What {@code --fault-schedule dense} uses this type for, such as cutting nodes off. */
  default DenseUse denseUse() {
    return definition().denseUse;
  }

  /** The type's relative probability in {@code --fault-schedule dense}. */
  default int weightInDenseSchedule() {
    return definition().denseWeight;
  }

  /** Draws the packet fault's strength, in the unit that its {@link Trouble} declares. */
  default long drawPacketFaultAmount(Seed seed) {
    return definition().packetFaultAmount.applyAsLong(seed);
  }

  /** The action on a node's process, such as a kill; a no-op for types that leave it running. */
  default NodeAction action() {
    return definition().action;
  }

  /**
   * Picks what the fault does to one node, such as a clock jump or a CPU limit. Only for families
   * that use {@link FaultValue.Changes}.
   */
  default NodeChange drawChange(Seed seed) {
    return definition()
        .changeFactory
        .orElseThrow(() -> new IllegalStateException(label() + " has no change for each node"))
        .apply(seed);
  }

  /** What partitions of this type do with packets on cut links, such as drop or reject them. */
  default Manner dropMode() {
    return definition().dropMode.orElse(Manner.DROP);
  }

  /** Whether this is a partition between nodes, rather than between nodes and clients. */
  default boolean isNodePartition() {
    return definition().dropMode.isPresent(); // only these types declare a drop mode
  }

  /** Whether nodes lose data that they have acknowledged; never allowed for a majority. */
  default boolean losesData() {
    return definition().losesData;
  }

  /** Whether the fault flips a bit in a file, truncates it, or reverts it. */
  default boolean damagesFile() {
    return requiredCapability() == Capability.DISK_ROT;
  }

  /** The relative probability of this type with these targets; see {@link Fault#weight}. */
  default int weight(FaultTarget target) {
    return target.weight();
  }

  /** This type's selectable faults. Some types omit those that hit a majority or all nodes. */
  default List<Fault> faults() {
    return faultsWithBuiltInTargets()
        .filter(fault -> definition().targetFilter.test(fault.variant()))
        .toList();
  }

  /**
   * Finds the fault of this type whose targets have this label (its {@link Fault#variant}): {@code
   * leader}, {@code n1+n3}, {@code leader@storage} (the leader among the nodes of the role
   * storage).
   */
  default Optional<Fault> findByTarget(String targetLabel) {
    Optional<RolePair> pair = RolePair.parse(targetLabel);
    if (pair.isPresent() && isNodePartition()) {
      return Optional.of(new Fault.BetweenRoles(this, pair.get()));
    }
    String[] parts = targetLabel.split("@", 2);
    if (parts.length == 2) {
      String target = parts[0];
      String role = parts[1];
      return faultsWithBuiltInTargets()
          .filter(fault -> fault.variant().equals(target))
          .findFirst()
          .map(fault -> new Fault.InRole(fault, role));
    }
    return Stream.concat(
            faultsWithBuiltInTargets().filter(fault -> fault.variant().equals(targetLabel)),
            ExplicitTargetNodes.parse(targetLabel).stream().map(this::onListedNodes))
        .findFirst();
  }

  /** Finds the fault with this label; empty if it is of another type. */
  default Optional<Fault> findByLabel(String label) {
    String prefix = label() + "-";
    return label.startsWith(prefix)
        ? findByTarget(label.substring(prefix.length()))
        : Optional.empty();
  }

  private Stream<Fault> faultsWithBuiltInTargets() {
    return isNodePartition()
        ? Arrays.stream(NamedPartitionShape.values()).map(shape -> new Fault.Partition(this, shape))
        : Arrays.stream(AutomaticTargetNodes.values())
            .map(target -> new Fault.OnNodes(this, target));
  }

  private Fault onListedNodes(ExplicitTargetNodes nodes) {
    return isNodePartition() ? new Fault.Partition(this, nodes) : new Fault.OnNodes(this, nodes);
  }

  /** Whether this type cuts the power immediately, rather than at a server's system call. */
  default boolean losesPowerImmediately() {
    return this == BuiltInFaultType.POWER_LOSS || this == BuiltInFaultType.POWER_LOSS_TORN;
  }
}
