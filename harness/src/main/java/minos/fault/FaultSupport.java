package minos.fault;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;

/**
 * Which faults a cluster supports.
 *
 * @param nodes number of nodes
 * @param lacks capabilities that its system lacks, each with the reason
 * @param custom names of the faults that its system defines itself
 * @param unpromised the families under which its system promises nothing
 */
public record FaultSupport(
    int nodes,
    Map<Capability, String> lacks,
    Collection<String> custom,
    Set<Fault.Family> unpromised) {
  private static final Map<FaultType, Capability> FILES =
      Map.of(
          BuiltInFaultType.DISK_FLIP_LOG,
          Capability.LOG_FILES,
          BuiltInFaultType.DISK_TRUNCATE_LOG,
          Capability.LOG_FILES,
          BuiltInFaultType.DISK_REVERT_LOG,
          Capability.LOG_FILES,
          BuiltInFaultType.DISK_REVERT_SNAPSHOT,
          Capability.SNAPSHOT_FILES,
          BuiltInFaultType.DISK_FLIP_SNAPSHOT,
          Capability.SNAPSHOT_FILES,
          BuiltInFaultType.DISK_TRUNCATE_SNAPSHOT,
          Capability.SNAPSHOT_FILES);

  public FaultSupport(int nodes, Map<Capability, String> lacks, Collection<String> custom) {
    this(nodes, lacks, custom, Set.of());
  }

  public FaultSupport(int nodes, Map<Capability, String> lacks) {
    this(nodes, lacks, List.of());
  }

  /**
   * Finds out which faults a system supports in the {@link minos.cluster.World} of a deployment.
   */
  public static FaultSupport of(SystemUnderTest system, Deployment deployment) {
    return new FaultSupport(
        deployment.nodes(),
        system.lacks(deployment.world()),
        system.customFaults().keySet(),
        Stream.of(Fault.Family.values())
            .filter(family -> system.promisesNothingUnder(family.label()).isPresent())
            .collect(Collectors.toSet()));
  }

  /** A copy that also lacks these capabilities, each with the reason. */
  public FaultSupport without(Map<Capability, String> more) {
    Map<Capability, String> all = new HashMap<>(lacks);
    all.putAll(more);
    return new FaultSupport(nodes, all, custom, unpromised);
  }

  /** All types of faults for this system, including those that it does not support. */
  List<FaultType> types() {
    return Stream.concat(
            Arrays.stream(BuiltInFaultType.values()), CustomFaultType.named(custom).stream())
        .toList();
  }

  boolean supports(Fault fault) {
    return fault.affects(nodes) && whyUnsupported(fault).isEmpty();
  }

  /** Why the system does not support this fault; empty if it does. */
  Optional<String> whyUnsupported(Fault fault) {
    return Optional.ofNullable(lacks.get(fault.needs()))
        .or(() -> Optional.ofNullable(FILES.get(fault.type())).map(lacks::get));
  }
}
