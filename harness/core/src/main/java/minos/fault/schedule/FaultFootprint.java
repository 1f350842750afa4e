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
 * @param resources node names, {@link #LINKS}, {@link #MEMBERS}, {@link #CALLS} or {@link
 *     #CUSTOM_FAULTS}; empty means everything
 */
public record FaultFootprint(Set<String> resources) {
  private static final String LINKS = "links";
  private static final String MEMBERS = "members";
  private static final String CUSTOM_FAULTS = "actions";
  private static final String CALLS = "calls";

  /** The footprint of a change that must run alone. */
  private static final FaultFootprint EVERYTHING = new FaultFootprint(Set.of());

  /**
   * The footprint of injecting a fault. No node may go down while a partition is being verified.
   * Membership changes may overlap node and link faults: only a failure mid-change can make old and
   * new members disagree.
   */
  public static FaultFootprint ofInjection(Fault fault) {
    Family family = fault.family();
    if (family.has(FamilyTrait.OF_LINKS)) {
      return new FaultFootprint(Set.of(LINKS));
    }
    if (family == Family.MEMBERS) {
      return new FaultFootprint(Set.of(MEMBERS));
    }
    if (fault.type().denseUse() == DenseUse.AT_CALL) {
      return of(nodes(fault), !fault.isArmed()).and(CALLS);
    }
    if (family == Family.CUSTOM && !nodes(fault).isEmpty()) {
      return new FaultFootprint(Set.of(CUSTOM_FAULTS)); // so that a kill can interrupt a compaction
    }
    return family.has(FamilyTrait.OF_PROCESSES) ? of(nodes(fault), true) : EVERYTHING;
  }

  /**
   * The nodes and links that are affected by healing faults. A server may take long to start, so
   * other changes do not wait for it.
   *
   * @param ended the healed faults, all of that family
   */
  public static FaultFootprint ofHealing(Family family, Collection<Fault> ended) {
    if (family.has(FamilyTrait.OF_LINKS)) {
      return new FaultFootprint(Set.of(LINKS));
    }
    return family.has(FamilyTrait.OF_PROCESSES)
        ? of(allNodes(ended), !family.has(FamilyTrait.TAKES_NODES_DOWN))
        : EVERYTHING;
  }

  /** The nodes of all these faults; empty if any fault's nodes are unknown. */
  private static Set<String> allNodes(Collection<Fault> faults) {
    List<Set<String>> nodes = faults.stream().map(FaultFootprint::nodes).toList();
    return nodes.contains(Set.<String>of())
        ? Set.of()
        : nodes.stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  private FaultFootprint and(String resource) {
    return resources.isEmpty()
        ? this
        : new FaultFootprint(
            Stream.concat(resources.stream(), Stream.of(resource)).collect(Collectors.toSet()));
  }

  public boolean overlaps(FaultFootprint other) {
    return resources.isEmpty()
        || other.resources.isEmpty()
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

  /** The nodes that a fault hits, as far as is known before it begins; none for faults of links. */
  public static Set<String> nodes(Fault fault) {
    return fault.family().has(FamilyTrait.OF_LINKS) ? Set.of() : fault.namedNodes();
  }
}
