package minos.fault;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.FaultTarget;
import minos.fault.target.NamedPartitionShape;
import minos.generate.Seed;
import minos.text.ClosestMatch;

/**
 * A name in {@code --faults}, and the faults that it selects. {@code partition} selects all shapes,
 * and a shape is drawn each time; {@code partition-ring} selects one shape. A name can also select
 * a family: the fault types that are healed together.
 *
 * @param faults not empty; each has an effect on the cluster
 */
public record NamedFaults(String name, List<Fault> faults) {

  private static final String NONE = "none";
  private static final String ALL = "all";

  /** The largest cluster that an error message may suggest. */
  private static final int SUGGESTED_NODES_MAX = 99;

  /** Selects all supported faults that a correct store must survive, even when combined. */
  public static final String AVAILABLE = "available";

  /** The keywords {@code none} and {@code all}, which are not fault types. */
  static final List<String> KEYWORDS = List.of(NONE, ALL);

  /** Descriptions of the built-in fault types by name, in display order. */
  public static Map<String, String> typeSummaries() {
    Map<String, String> types = new LinkedHashMap<>();
    for (BuiltInFaultType type : BuiltInFaultType.values()) {
      types.put(type.label(), type.summary());
    }
    return types;
  }

  /** Descriptions of the partition shapes, by label. All partitions between nodes share them. */
  public static Map<String, String> shapeSummaries() {
    return variantSummaries(BuiltInFaultType.PARTITION);
  }

  /**
   * Descriptions of the targets by label, with kills as the example. All faults except partitions
   * between nodes share these targets.
   */
  public static Map<String, String> targetSummaries() {
    return variantSummaries(BuiltInFaultType.KILL);
  }

  private static Map<String, String> variantSummaries(BuiltInFaultType type) {
    Map<String, String> variants = new LinkedHashMap<>();
    Optional<Fault> exampleWithNodeList = type.findByTarget("n1+n3");
    Stream.concat(type.faults().stream(), exampleWithNodeList.stream())
        .forEach(fault -> variants.put(fault.label(), fault.target().summary()));
    return variants;
  }

  /** All built-in fault names, with and without a target: {@code kill}, {@code kill-leader}. */
  public static Stream<String> allNames() {
    return Arrays.stream(BuiltInFaultType.values())
        .flatMap(type ->
            Stream.concat(Stream.of(type.label()), type.faults().stream().map(Fault::label)));
  }

  private static List<String> knownNames(FaultSupport support) {
    Stream<String> typeNames = support.types().stream().map(FaultType::label);
    Stream<String> families = Arrays.stream(Fault.Family.values()).map(Fault.Family::label);
    Stream<String> labels = faultsOfTypes(support, type -> true).map(Fault::label);
    return Stream.of(typeNames, families, labels).flatMap(names -> names).distinct().toList();
  }

  private static Stream<Fault> faultsOfTypes(FaultSupport support, Predicate<FaultType> filter) {
    return support.types().stream()
        .filter(filter)
        .flatMap(type ->
            Stream.concat(
                type.faults().stream().flatMap(support::expandByRole),
                support.rolePartitions(type)));
  }

  /**
   * Parses the value of {@code --faults}.
   *
   * @param list see {@link #splitNames(String)}
   * @param support used to reject faults that are unavailable or would have no effect
   * @throws IllegalArgumentException with one clear line for the user
   */
  public static List<NamedFaults> parse(String list, FaultSupport support) {
    return resolveNames(splitNames(list), support);
  }

  /**
   * Splits the value of {@code --faults} into names; {@code none} gives an empty list, and {@code
   * all} is not expanded.
   */
  public static List<String> splitNames(String list) {
    return list.strip().equals(NONE)
        ? List.of()
        : Arrays.stream(list.split(",", -1)).map(String::strip).toList();
  }

  /**
   * Finds the faults with these names, as {@link #parse} does; an empty list means no faults. A
   * name such as {@code -kill} excludes faults.
   */
  public static List<NamedFaults> resolveNames(List<String> names, FaultSupport support) {
    ExcludedFaults excluded = ExcludedFaults.fromNames(names);
    if (!excluded.groups().isEmpty()) {
      return excluded.removeFrom(
          resolveNames(ExcludedFaults.withoutExclusions(names), support), support);
    }
    if (names.equals(List.of(ALL))) {
      return groupByFamily(support, FaultType::isSelectedWithFamily);
    }
    // "available" is a keyword unless the store has a custom fault of that name.
    boolean isAvailableKeyword = !support.customFaults().contains(AVAILABLE);
    if (names.equals(List.of(AVAILABLE)) && isAvailableKeyword) {
      List<NamedFaults> available =
          groupByFamily(support, support::mustSurvive).stream()
              .filter(
                  group -> support.nodeCount() > 1 || !group.family().has(FamilyTrait.NEEDS_PEERS))
              .flatMap(NamedFaults::splitCustom)
              .toList();
      if (available.isEmpty()) {
        throw new IllegalArgumentException(
            "no fault is available; define some in 'faults', allow some in 'promises', or use"
                + " --faults none");
      }
      return available;
    }
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      boolean isKeyword = KEYWORDS.contains(name) || (name.equals(AVAILABLE) && isAvailableKeyword);
      if (isKeyword) {
        throw new IllegalArgumentException(
            "fault " + name + " cannot be combined with others: drop it or the others");
      }
      if (!seen.add(name)) {
        throw new IllegalArgumentException("fault " + name + " is listed twice: list it once");
      }
    }
    return names.stream().map(name -> resolveName(name, support)).toList();
  }

  /** Makes a separate entry for each custom fault, so that each gets scheduled. */
  private Stream<NamedFaults> splitCustom() {
    return family() != Fault.Family.CUSTOM
        ? Stream.of(this)
        : faults.stream()
            .map(Fault::type)
            .distinct()
            .map(type ->
                new NamedFaults(
                    type.label(), faults.stream().filter(it -> it.type().equals(type)).toList()));
  }

  private static List<NamedFaults> groupByFamily(
      FaultSupport support, Predicate<FaultType> filter) {
    return Arrays.stream(Fault.Family.values())
        .map(family ->
            new NamedFaults(
                family.label(),
                drawableFaults(support, type -> type.family() == family && filter.test(type))
                    .filter(support::supports)
                    .toList()))
        .filter(group -> !group.faults().isEmpty())
        .toList();
  }

  /** Omits the faults of weight 0, which users must request by name. */
  private static Stream<Fault> drawableFaults(FaultSupport support, Predicate<FaultType> filter) {
    return faultsOfTypes(support, filter).filter(fault -> fault.weight() > 0);
  }

  /** Draws one of the selected faults at random, by weight. */
  public Fault draw(Seed seed) {
    List<Fault> weightedFaults =
        faults.stream()
            .flatMap(fault -> Collections.nCopies(Math.max(1, fault.weight()), fault).stream())
            .toList();
    return faults.size() == 1 ? faults.getFirst() : seed.pick(weightedFaults);
  }

  /** The fallback for these faults if the store does not report its leader. */
  public NamedFaults leaderlessVariant() {
    List<Fault> fallbacks = faults.stream().map(Fault::leaderlessVariant).distinct().toList();
    return new NamedFaults(
        targetDependsOnLeader() ? fallbacks.getFirst().label() : name, fallbacks);
  }

  /** Whether the name asks for the leader or a follower, as {@code kill-leader} does. */
  public boolean targetDependsOnLeader() {
    return faults.getFirst().needsLeader() && specifiesTarget();
  }

  /**
   * Whether the name says which nodes are hit, as {@code kill-one} and {@code kill-one@storage} do.
   */
  public boolean specifiesTarget() {
    return faults.getFirst().label().equals(name)
        || faults.getFirst().withoutRole().label().equals(name);
  }

  /** The family of all selected faults. */
  public Fault.Family family() {
    return faults.getFirst().family();
  }

  /**
   * Whether this name selects the fault, regardless of how its nodes were chosen. Exception: {@code
   * kill-leader} does not cover {@code kill-n1}, since n1 may be a follower.
   */
  public boolean covers(Fault fault) {
    if (faults.contains(fault.unresolved()) || fault.type().label().equals(name)) {
      return true;
    }
    // The targets cannot be compared if the fault lists its nodes, or if the selected faults are
    // confined to a role and this fault is not.
    boolean comparesOnlyTypes =
        fault.target() instanceof ExplicitTargetNodes
            || (fault.role().isEmpty() && faults.getFirst().role().isPresent());
    return comparesOnlyTypes
        && faults.stream()
            .filter(selected -> !targetsLeader(selected.target()))
            .anyMatch(selected -> selected.type().equals(fault.type()));
  }

  private static boolean targetsLeader(FaultTarget target) {
    return target == AutomaticTargetNodes.LEADER || target == NamedPartitionShape.LEADER;
  }

  private static NamedFaults resolveName(String name, FaultSupport support) {
    List<Fault> selectedFaults = selectedBy(name, support);
    if (selectedFaults.isEmpty() && name.equals(Fault.Family.CUSTOM.label())) {
      throw new FaultUnavailableException(
          name,
          support
              .missingCapabilities()
              .getOrDefault(Capability.CUSTOM_FAULTS, "the store defines no faults itself"));
    }
    if (selectedFaults.isEmpty()) {
      String suggestion =
          ClosestMatch.find(name, knownNames(support))
              .map(closest -> ", did you mean " + closest + "?")
              .orElse("");
      throw new IllegalArgumentException(
          "unknown fault '" + name + "'" + suggestion + " (see: minos list faults)");
    }
    List<Fault> supported = selectedFaults.stream().filter(support::supports).toList();
    if (supported.isEmpty()) {
      throw unsupportedError(name, selectedFaults, support);
    }
    return new NamedFaults(name, supported);
  }

  /**
   * The fault with this exact label, or all faults of the named type or family with weight &gt; 0.
   * A suffix such as {@code @storage} confines them to the nodes of that role.
   */
  private static List<Fault> selectedBy(String name, FaultSupport support) {
    Optional<Fault> exactMatch =
        support.types().stream().flatMap(type -> type.findByLabel(name).stream()).findFirst();
    if (exactMatch.isPresent()) {
      List<Fault> inRoles = support.expandByRole(exactMatch.get()).toList();
      boolean isSplitByRole = !inRoles.isEmpty() && !inRoles.contains(exactMatch.get());
      return isSplitByRole ? inRoles : List.of(exactMatch.get());
    }
    String[] parts = name.split("@", 2);
    if (parts.length == 2) {
      String nameWithoutRole = parts[0];
      String role = parts[1];
      FaultSupport withoutRoles =
          new FaultSupport(
              support.nodeCount(), support.missingCapabilities(), support.customFaults());
      return selectedBy(nameWithoutRole, withoutRoles).stream()
          .filter(fault -> fault.weight() > 0)
          .<Fault>map(fault -> new Fault.InRole(fault, role))
          .toList();
    }
    List<Fault> ofType = drawableFaults(support, type -> type.label().equals(name)).toList();
    return ofType.isEmpty()
        ? drawableFaults(
                support, type -> type.family().label().equals(name) && type.isSelectedWithFamily())
            .toList()
        : ofType;
  }

  private static IllegalArgumentException unsupportedError(
      String name, List<Fault> selectedFaults, FaultSupport support) {
    for (Fault fault : selectedFaults) {
      Optional<String> reason = support.whyUnsupported(fault);
      if (reason.isPresent()) {
        return new FaultUnavailableException(name, reason.get());
      }
    }
    int nodes = support.candidateCount(selectedFaults.getFirst());
    String advice =
        IntStream.rangeClosed(1, SUGGESTED_NODES_MAX)
            .filter(size -> selectedFaults.stream().anyMatch(it -> it.appliesToNodeCount(size)))
            .mapToObj(size -> "use at least " + size + ", or drop it")
            .findFirst()
            .orElse(
                "Minos never destroys the data of a majority, which no store survives; choose a"
                    + " minority");
    return new IllegalArgumentException(
        "fault %s has no effect on %d %s: %s"
            .formatted(name, nodes, nodes == 1 ? "node" : "nodes", advice));
  }
}
