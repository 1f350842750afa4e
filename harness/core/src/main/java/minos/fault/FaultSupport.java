package minos.fault;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.NodeRole;
import minos.cluster.SystemUnderTest;
import minos.cluster.capability.StoreVariants;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.FaultTarget;
import minos.fault.target.PartitionShape;
import minos.fault.target.RolePair;
import minos.fault.target.TargetChooser;
import minos.text.ClosestMatch;

/**
 * Which faults a cluster supports.
 *
 * @param missingCapabilities the system's missing capabilities, with reasons
 * @param customFaults names of the system's custom faults
 * @param exemptFamilies fault families that the system's guarantees exclude
 * @param variants the roles of the store's nodes, such as coordinator and storage, and the
 *     capabilities that each role lacks
 * @param survivesEmptyDisk whether the store promises that a node may rejoin without its files
 */
public record FaultSupport(
    int nodeCount,
    Map<Capability, String> missingCapabilities,
    Collection<String> customFaults,
    Set<Fault.Family> exemptFamilies,
    StoreVariants variants,
    boolean survivesEmptyDisk) {

  public FaultSupport(
      int nodeCount, Map<Capability, String> missingCapabilities, Collection<String> customFaults) {
    this(
        nodeCount,
        missingCapabilities,
        customFaults,
        /* exemptFamilies= */ Set.of(),
        new StoreVariants() {}, // no roles
        /* survivesEmptyDisk= */ false);
  }

  public FaultSupport(int nodeCount, Map<Capability, String> missingCapabilities) {
    this(nodeCount, missingCapabilities, /* customFaults= */ List.of());
  }

  /**
   * Finds out which faults a system supports in the {@link minos.cluster.World} of a deployment.
   */
  public static FaultSupport of(SystemUnderTest system, Deployment deployment) {
    return of(system, deployment.nodes(), system.lacks(deployment.world()));
  }

  public static FaultSupport of(
      SystemUnderTest system, int nodeCount, Map<Capability, String> missingCapabilities) {
    return new FaultSupport(
        nodeCount,
        missingCapabilities,
        system.customFaults().keySet(),
        Stream.of(Fault.Family.values())
            .filter(family -> system.promisesNothingUnder(family.label()).isPresent())
            .collect(Collectors.toSet()),
        system,
        system.profile().survivesEmptyDisk());
  }

  /** A copy that also lacks these capabilities, each with the reason. */
  public FaultSupport without(Map<Capability, String> alsoMissing) {
    Map<Capability, String> all = new HashMap<>(missingCapabilities);
    all.putAll(alsoMissing);
    return new FaultSupport(
        nodeCount, all, customFaults, exemptFamilies, variants, survivesEmptyDisk);
  }

  /** Whether the system must survive this type; if so, {@link NamedFaults#AVAILABLE} selects it. */
  boolean mustSurvive(FaultType type) {
    if (type == BuiltInFaultType.WIPE_RESTART) {
      return survivesEmptyDisk;
    }
    boolean isExemptDiskError =
        type == BuiltInFaultType.ERROR_AT_CALL && exemptFamilies.contains(Fault.Family.DISK);
    return type.isSurvivable() && !exemptFamilies.contains(type.family()) && !isExemptDiskError;
  }

  /** All fault types for this system, including unsupported types. */
  List<FaultType> types() {
    return Stream.concat(
            Arrays.stream(BuiltInFaultType.values()),
            CustomFaultType.fromNames(customFaults).stream())
        .toList();
  }

  /** Expands a fault without a role into one fault for each role to which it applies. */
  Stream<Fault> expandByRole(Fault fault) {
    boolean canConfineToRole =
        (fault instanceof Fault.Partition || fault instanceof Fault.OnNodes)
            && !(fault.target() instanceof ExplicitTargetNodes);
    if (!variants.roles().areNamed() || !canConfineToRole) {
      return Stream.of(fault);
    }
    Stream<Fault> perRole =
        variants.roles().faultTargets().stream()
            .filter(role -> role.hasLeader() || !fault.needsLeader())
            .map(role -> new Fault.InRole(fault, role.name()));
    boolean killsAllRoles =
        fault.target() == AutomaticTargetNodes.ALL
            && fault.family() == Fault.Family.KILL
            && variants.roles().faultTargets().size() > 1;
    // For a kill of all nodes, also keep the unexpanded fault, which hits all roles at once.
    return killsAllRoles ? Stream.concat(Stream.of(fault), perRole) : perRole;
  }

  /** One partition of this type for each pair of roles. */
  Stream<Fault> rolePartitions(FaultType type) {
    List<NodeRole> targetRoles =
        type.isNodePartition() ? variants.roles().faultTargets() : List.of();
    return targetRoles.stream()
        .flatMap(one ->
            targetRoles.stream()
                .skip(targetRoles.indexOf(one) + 1L)
                .map(
                    other -> new Fault.BetweenRoles(type, new RolePair(one.name(), other.name()))));
  }

  /** The number of nodes that a fault chooses from. */
  int candidateCount(Fault fault) {
    return fault
        .role()
        .flatMap(variants.roles()::findByName)
        .map(role -> role.nodes().size())
        .orElse(nodeCount);
  }

  boolean supports(Fault fault) {
    // Even a role's only node can be cut off from the nodes of other roles.
    boolean isolatesOne =
        fault.role().isPresent()
            && fault.target() instanceof PartitionShape shape
            && TargetChooser.isolatesOneNode(shape)
            && variants.roles().nodes(NodeRole::isFaultTarget).size() > 1;
    return (fault.appliesToNodeCount(candidateCount(fault)) || isolatesOne)
        && whyUnsupported(fault).isEmpty();
  }

  /** Why the system does not support this fault; empty if it does. */
  Optional<String> whyUnsupported(Fault fault) {
    return whyUnavailable(fault.type(), missingCapabilities)
        .or(() -> fault.role().flatMap(role -> whyUnsupportedInRole(role, fault)))
        .or(() ->
            referencedRoles(fault).flatMap(role -> whyNotTargeted(role).stream()).findFirst());
  }

  /** Why the system supports no fault of this type; empty if it has the capabilities. */
  public Optional<String> whyUnavailable(FaultType type) {
    return whyUnavailable(type, missingCapabilities);
  }

  /** Whether there are enough nodes for a fault of this type. */
  public boolean hasEnoughNodes(FaultType type) {
    int largestRoleSize =
        variants.roles().faultTargets().stream()
            .mapToInt(role -> role.nodes().size())
            .max()
            .orElse(nodeCount);
    boolean isWithinRole = variants.roles().faultTargets().size() > 1 && !type.isNodePartition();
    return type.faults().stream()
        .anyMatch(fault -> fault.appliesToNodeCount(isWithinRole ? largestRoleSize : nodeCount));
  }

  private static Optional<String> whyUnavailable(
      FaultType type, Map<Capability, String> missingCapabilities) {
    return Optional.ofNullable(missingCapabilities.get(type.requiredCapability()))
        .or(() -> type.extraCapability().map(missingCapabilities::get));
  }

  private Optional<String> whyUnsupportedInRole(String role, Fault fault) {
    if (variants.roles().findByName(role).isEmpty()) {
      return Optional.empty();
    }
    if (fault.type() instanceof CustomFaultType
        && !variants.customFaultsOfRole(role).contains(fault.type().label())) {
      return Optional.of("the role " + role + " does not define it");
    }
    boolean lacksNeededLeader =
        fault.needsLeader() && !variants.roles().findByName(role).orElseThrow().hasLeader();
    return lacksNeededLeader
        ? Optional.of("the role " + role + " has no 'leads'")
        : whyUnavailable(fault.type(), variants.lacksInRole(role));
  }

  private Stream<String> referencedRoles(Fault fault) {
    return switch (fault.target()) {
      case RolePair(String one, String other) -> Stream.of(one, other);
      case ExplicitTargetNodes(List<String> nodeNames) ->
          variants.roles().all().stream()
              .filter(role -> !Collections.disjoint(role.nodes(), nodeNames))
              .map(NodeRole::name);
      case FaultTarget any -> fault.role().stream();
    };
  }

  private Optional<String> whyNotTargeted(String roleName) {
    Optional<NodeRole> role = variants.roles().findByName(roleName);
    if (role.isEmpty()) {
      return Optional.of(
          variants.roles().areNamed()
              ? ClosestMatch.unknownMessage("role", roleName, variants.roles().counts().keySet())
              : "the store has no roles");
    }
    if (role.get().use() == NodeRole.Use.SPARE) {
      return Optional.of(
          "the nodes of " + roleName + " are spares; target the role that they join");
    }
    return role.get().isFaultTarget()
        ? Optional.empty()
        : Optional.of("faults never hit the role " + roleName);
  }
}
