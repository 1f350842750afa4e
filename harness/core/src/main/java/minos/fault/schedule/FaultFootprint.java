package minos.fault.schedule;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.fault.DenseUse;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.Fault.Family;

/**
 * The nodes and links affected by injecting or healing a fault, as far as known in advance. Actions
 * with disjoint footprints can run concurrently.
 *
 * @param resources node names, {@link #LINKS}, {@link #MEMBERS}, {@link #SYSTEM_CALLS} or {@link
 *     #CUSTOM_FAULTS}; empty means everything
 */
public record FaultFootprint(Set<String> resources) {
  private static final String LINKS = "links";
  private static final String MEMBERS = "members";
  private static final String CUSTOM_FAULTS = "actions";
  private static final String SYSTEM_CALLS = "calls";

  /** The footprint of an action that must run alone. */
  private static final FaultFootprint EVERYTHING = new FaultFootprint(Set.of());

  /**
   * The footprint of injecting a fault. Kills and pauses include the links, since verifying a
   * partition needs its nodes up. Membership changes may overlap with node and link faults, to test
   * failures mid-change.
   */
  public static FaultFootprint ofInjection(Fault fault) {
    Family family = fault.family();
    if (family.has(FamilyTrait.AFFECTS_LINKS)) {
      return new FaultFootprint(Set.of(LINKS));
    }
    if (family == Family.MEMBERS) {
      return new FaultFootprint(Set.of(MEMBERS));
    }
    if (fault.type().denseUse() == DenseUse.AT_CALL) {
      // This type strikes at a system call. If the fault is "armed", it waits for that call while
      // other faults go on, so it must not block the links.
      return of(knownTargetNodes(fault), /* includesLinks= */ !fault.isArmed())
          .withResource(SYSTEM_CALLS);
    }
    if (family == Family.CUSTOM && !knownTargetNodes(fault).isEmpty()) {
      // The nodes are left out, so that a kill can interrupt a custom fault such as a compaction.
      return new FaultFootprint(Set.of(CUSTOM_FAULTS));
    }
    return family.has(FamilyTrait.KILLS_OR_PAUSES)
        ? of(knownTargetNodes(fault), /* includesLinks= */ true)
        : EVERYTHING;
  }

  /**
   * The footprint of healing faults. Restarts exclude the links, so a slow start does not block
   * other actions.
   *
   * @param faults the faults to heal, all from that family
   */
  public static FaultFootprint ofHealing(Family family, Collection<Fault> faults) {
    if (family.has(FamilyTrait.AFFECTS_LINKS)) {
      return new FaultFootprint(Set.of(LINKS));
    }
    return family.has(FamilyTrait.KILLS_OR_PAUSES)
        ? of(allNodes(faults), /* includesLinks= */ !family.has(FamilyTrait.TAKES_NODES_DOWN))
        : EVERYTHING;
  }

  /** The nodes of all these faults; empty if any fault's nodes are unknown. */
  private static Set<String> allNodes(Collection<Fault> faults) {
    List<Set<String>> nodes = faults.stream().map(FaultFootprint::knownTargetNodes).toList();
    return nodes.contains(Set.<String>of())
        ? Set.of()
        : nodes.stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  private FaultFootprint withResource(String resource) {
    return isEverything()
        ? this
        : new FaultFootprint(
            Stream.concat(resources.stream(), Stream.of(resource)).collect(Collectors.toSet()));
  }

  private boolean isEverything() {
    return resources.isEmpty();
  }

  public boolean overlaps(FaultFootprint other) {
    return isEverything()
        || other.isEverything()
        || resources.stream().anyMatch(other.resources::contains);
  }

  private static FaultFootprint of(Set<String> nodes, boolean includesLinks) {
    if (nodes.isEmpty()) {
      return EVERYTHING;
    }
    Set<String> resources = new TreeSet<>(nodes);
    if (includesLinks) {
      resources.add(LINKS);
    }
    return new FaultFootprint(resources);
  }

  /** The target nodes known in advance; empty for link faults. */
  public static Set<String> knownTargetNodes(Fault fault) {
    return fault.family().has(FamilyTrait.AFFECTS_LINKS) ? Set.of() : fault.namedNodes();
  }
}
