package minos.fault;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.Grudge;

/** The targets and strength of a fault. The history and faults.json store an untyped form. */
public sealed interface FaultValue {

  /** All affected nodes. */
  Set<String> nodes();

  /** The stored form, made of lists, maps, strings and numbers. */
  Object storedForm();

  /** A copy with renamed nodes; nodes without a new name are dropped. */
  default FaultValue renameNodes(Function<String, Optional<String>> nameMapper) {
    Function<Collection<String>, List<String>> renameAll =
        names -> names.stream().flatMap(old -> nameMapper.apply(old).stream()).toList();
    return switch (this) {
      case Nodes(List<String> names) -> new Nodes(renameAll.apply(names));
      case PacketFaultAmounts(Map<String, Long> amounts) ->
          new PacketFaultAmounts(renameKeys(amounts, nameMapper));
      case Changes(Map<String, NodeChange> changes) -> new Changes(renameKeys(changes, nameMapper));
      case CutLinks(Grudge grudge) ->
          new CutLinks(
              new Grudge(
                  mapValues(
                      renameKeys(grudge.drops(), nameMapper),
                      dropped -> Set.copyOf(renameAll.apply(dropped)))));
    };
  }

  private static <T> Map<String, T> renameKeys(
      Map<String, T> byNode, Function<String, Optional<String>> nameMapper) {
    Map<String, T> result = new TreeMap<>();
    byNode.forEach(
        (node, value) -> nameMapper.apply(node).ifPresent(newName -> result.put(newName, value)));
    return result;
  }

  /** The nodes of a kill, a pause or a custom fault. */
  record Nodes(List<String> names) implements FaultValue {
    /** The value of a fault that found no node to hit. */
    public static final Nodes EMPTY = new Nodes(List.of());

    @Override
    public Set<String> nodes() {
      return new TreeSet<>(names);
    }

    @Override
    public Object storedForm() {
      return names;
    }
  }

  /** The links that a partition cuts; the fault type decides how packets are dropped. */
  record CutLinks(Grudge grudge) implements FaultValue {
    public CutLinks {
      // Normalize the manner of dropping, so that equal links give equal values.
      grudge = grudge.in(Grudge.Manner.DROP);
    }

    @Override
    public Set<String> nodes() {
      Set<String> nodeNames = new TreeSet<>(grudge.drops().keySet());
      grudge.drops().values().forEach(nodeNames::addAll);
      nodeNames.remove(Grudge.CLIENTS);
      return nodeNames;
    }

    @Override
    public Object storedForm() {
      return mapValues(grudge.drops(), List::copyOf);
    }
  }

  /**
   * The packet fault's strength per node, in the unit that {@link minos.cluster.Trouble} defines
   * for this kind of packet fault.
   */
  record PacketFaultAmounts(Map<String, Long> byNode) implements FaultValue {
    @Override
    public Set<String> nodes() {
      return new TreeSet<>(byNode.keySet());
    }

    @Override
    public Object storedForm() {
      return new TreeMap<>(byNode);
    }
  }

  /** The change to each node, such as a clock jump, for all other fault families. */
  record Changes(Map<String, NodeChange> byNode) implements FaultValue {
    @Override
    public Set<String> nodes() {
      return new TreeSet<>(byNode.keySet());
    }

    @Override
    public Object storedForm() {
      return mapValues(byNode, NodeChange::label);
    }
  }

  /** The cut links; partitions only. */
  default Grudge grudge() {
    return ((CutLinks) this).grudge();
  }

  /** The strength by node; packet faults only. */
  default Map<String, Long> amounts() {
    return ((PacketFaultAmounts) this).byNode();
  }

  /** The changes by node; only for {@link Changes}. */
  default Map<String, NodeChange> changes() {
    return ((Changes) this).byNode();
  }

  /**
   * The inverse of {@link #storedForm}.
   *
   * @throws IllegalArgumentException with a one-line message if the value is invalid for the family
   */
  static FaultValue fromStored(Fault.Family family, Object stored) {
    return switch (family) {
      case KILL, PAUSE, CUSTOM -> new Nodes(parseNames("the fault", stored));
      case PARTITION -> {
        Map<String, Set<String>> drops = new TreeMap<>();
        parseByNode(
                stored,
                Object.class,
                "a partition maps each node to the nodes whose packets it drops")
            .forEach((node, dropped) -> drops.put(node, Set.copyOf(parseNames(node, dropped))));
        yield new CutLinks(new Grudge(drops));
      }
      case PACKETS ->
          new PacketFaultAmounts(
              mapValues(
                  parseByNode(stored, Number.class, "each node needs a number"),
                  Number::longValue));
      case CLOCK, DISK, CRASH, WIPE, MEMBERS, RESOURCES, UPGRADE ->
          new Changes(
              mapValues(
                  parseByNode(
                      stored,
                      String.class,
                      "a fault maps each node to a string that describes its change"),
                  text -> NodeChangeParser.parse(family, text)));
    };
  }

  private static <T> Map<String, T> parseByNode(
      Object stored, Class<T> valueType, String expectationMessage) {
    if (!(stored instanceof Map<?, ?> map)
        || map.isEmpty()
        || !map.values().stream().allMatch(valueType::isInstance)) {
      throw new IllegalArgumentException(expectationMessage + ", not " + stored);
    }
    Map<String, T> values = new TreeMap<>();
    map.forEach((node, value) -> values.put(String.valueOf(node), valueType.cast(value)));
    return values;
  }

  private static List<String> parseNames(String owner, Object stored) {
    if (!(stored instanceof List<?> list)
        || list.isEmpty()
        || !list.stream().allMatch(String.class::isInstance)) {
      throw new IllegalArgumentException(owner + " needs a list of nodes, not " + stored);
    }
    return list.stream().map(String::valueOf).toList();
  }

  private static <A, B> Map<String, B> mapValues(Map<String, A> values, Function<A, B> convert) {
    Map<String, B> converted = new TreeMap<>();
    values.forEach((node, value) -> converted.put(node, convert.apply(value)));
    return converted;
  }

  /** The system calls that the fault targets; empty for other faults. */
  default Stream<CallPoint> callPoints() {
    if (!(this instanceof Changes(Map<String, NodeChange> byNode))) {
      return Stream.empty();
    }
    return byNode.values().stream()
        .flatMap(change ->
            change instanceof NodeChange.AtCall(CallPoint point)
                ? Stream.of(point)
                : Stream.empty());
  }
}
