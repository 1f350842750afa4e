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
import minos.fault.target.RolePartitions;
import minos.text.ClosestMatch;

/**
 * Which faults a cluster supports.
 *
 * @param nodes number of nodes
 * @param lacks capabilities that its system lacks, each with the reason
 * @param custom names of the faults that its system defines itself
 * @param unpromised the families under which its system promises nothing
 * @param roles tells what the roles of the system lack besides
 * @param survivesEmptyDisk see {@link minos.cluster.StoreProfile}
 */
public record FaultSupport(
    int nodes,
    Map<Capability, String> lacks,
    Collection<String> custom,
    Set<Fault.Family> unpromised,
    StoreVariants roles,
    boolean survivesEmptyDisk) {

  public FaultSupport(int nodes, Map<Capability, String> lacks, Collection<String> custom) {
    this(nodes, lacks, custom, Set.of(), new StoreVariants() {}, false);
  }

  public FaultSupport(int nodes, Map<Capability, String> lacks) {
    this(nodes, lacks, List.of());
  }

  /**
   * Finds out which faults a system supports in the {@link minos.cluster.World} of a deployment.
   */
  public static FaultSupport of(SystemUnderTest system, Deployment deployment) {
    return of(system, deployment.nodes(), system.lacks(deployment.world()));
  }

  public static FaultSupport of(SystemUnderTest system, int nodes, Map<Capability, String> lacks) {
    return new FaultSupport(
        nodes,
        lacks,
        system.customFaults().keySet(),
        Stream.of(Fault.Family.values())
            .filter(family -> system.promisesNothingUnder(family.label()).isPresent())
            .collect(Collectors.toSet()),
        system,
        system.profile().survivesEmptyDisk());
  }

  /** A copy that also lacks these capabilities, each with the reason. */
  public FaultSupport without(Map<Capability, String> more) {
    Map<Capability, String> all = new HashMap<>(lacks);
    all.putAll(more);
    return new FaultSupport(nodes, all, custom, unpromised, roles, survivesEmptyDisk);
  }

  /**
   * Whether the system has to survive a type of fault, so that {@link NamedFaults#AVAILABLE}
   * selects it.
   */
  boolean mustSurvive(FaultType type) {
    if (type == BuiltInFaultType.WIPE_RESTART) {
      return survivesEmptyDisk;
    }
    boolean isUnpromisedDiskError =
        type == BuiltInFaultType.ERROR_AT_CALL && unpromised.contains(Fault.Family.DISK);
    return type.isSurvived() && !unpromised.contains(type.family()) && !isUnpromisedDiskError;
  }

  /** All types of faults for this system, including those that it does not support. */
  List<FaultType> types() {
    return Stream.concat(
            Arrays.stream(BuiltInFaultType.values()), CustomFaultType.named(custom).stream())
        .toList();
  }

  /** The faults that a fault without a role stands for: one in each role that can have it. */
  Stream<Fault> inEachRole(Fault fault) {
    if (!roles.roles().areNamed()
        || !(fault instanceof Fault.Partition || fault instanceof Fault.OnNodes)
        || fault.scope() instanceof ExplicitTargetNodes) {
      return Stream.of(fault);
    }
    Stream<Fault> confined =
        roles.roles().hit().stream()
            .filter(role -> role.hasLeader() || !fault.needsLeader())
            .map(role -> new Fault.InRole(fault, role.name()));
    boolean isOfAll =
        fault.scope() == AutomaticTargetNodes.ALL
            && fault.family() == Fault.Family.KILL
            && roles.roles().hit().size() > 1;
    return isOfAll ? Stream.concat(Stream.of(fault), confined) : confined;
  }

  /** The partitions of a type between any two roles. */
  Stream<Fault> betweenRoles(FaultType type) {
    List<NodeRole> hit = type.isBetweenNodes() ? roles.roles().hit() : List.of();
    return hit.stream()
        .flatMap(one ->
            hit.stream()
                .skip(hit.indexOf(one) + 1L)
                .map(
                    other -> new Fault.BetweenRoles(type, new RolePair(one.name(), other.name()))));
  }

  /** The number of nodes that a fault chooses from. */
  int nodesOf(Fault fault) {
    return fault
        .role()
        .flatMap(roles.roles()::named)
        .map(role -> role.nodes().size())
        .orElse(nodes);
  }

  boolean supports(Fault fault) {
    boolean isolatesOne =
        fault.role().isPresent()
            && fault.scope() instanceof PartitionShape shape
            && RolePartitions.isolatesOne(shape)
            && roles.roles().nodes(NodeRole::isHit).size() > 1;
    return (fault.affects(nodesOf(fault)) || isolatesOne) && whyUnsupported(fault).isEmpty();
  }

  /** Why the system does not support this fault; empty if it does. */
  Optional<String> whyUnsupported(Fault fault) {
    return lacking(fault.type(), lacks)
        .or(() -> fault.role().flatMap(role -> whyNotIn(role, fault)))
        .or(() -> namedRoles(fault).flatMap(role -> whySpared(role).stream()).findFirst());
  }

  /** Why the system cannot have any fault of this type; empty if it can. */
  public Optional<String> lacking(FaultType type) {
    return lacking(type, lacks);
  }

  /** Whether there are enough nodes for a fault of this type. */
  public boolean canHit(FaultType type) {
    int inOneRole =
        roles.roles().hit().stream().mapToInt(role -> role.nodes().size()).max().orElse(nodes);
    boolean isWithinRole = roles.roles().hit().size() > 1 && !type.isBetweenNodes();
    return type.faults().stream()
        .anyMatch(fault -> fault.affects(isWithinRole ? inOneRole : nodes));
  }

  private static Optional<String> lacking(FaultType type, Map<Capability, String> lacks) {
    return Optional.ofNullable(lacks.get(type.needs())).or(() -> type.alsoNeeds().map(lacks::get));
  }

  private Optional<String> whyNotIn(String role, Fault fault) {
    if (roles.roles().named(role).isEmpty()) {
      return Optional.empty();
    }
    if (fault.type() instanceof CustomFaultType
        && !roles.customFaultsOfRole(role).contains(fault.type().label())) {
      return Optional.of("the role " + role + " does not define it");
    }
    return fault.needsLeader() && !roles.roles().named(role).orElseThrow().hasLeader()
        ? Optional.of("the role " + role + " has no 'leads'")
        : lacking(fault.type(), roles.lacksInRole(role));
  }

  private Stream<String> namedRoles(Fault fault) {
    return switch (fault.scope()) {
      case RolePair(String one, String other) -> Stream.of(one, other);
      case ExplicitTargetNodes(List<String> named) ->
          roles.roles().all().stream()
              .filter(role -> !Collections.disjoint(role.nodes(), named))
              .map(NodeRole::name);
      case FaultTarget any -> fault.role().stream();
    };
  }

  private Optional<String> whySpared(String name) {
    Optional<NodeRole> role = roles.roles().named(name);
    if (role.isEmpty()) {
      return Optional.of(
          roles.roles().areNamed()
              ? ClosestMatch.unknownMessage("role", name, roles.roles().counts().keySet())
              : "the store has no roles");
    }
    if (role.get().use() == NodeRole.Use.SPARE) {
      return Optional.of(
          "faults hit the nodes of " + name + " only as those of the role that they have joined");
    }
    return role.get().isHit() ? Optional.empty() : Optional.of("faults never hit the role " + name);
  }
}
