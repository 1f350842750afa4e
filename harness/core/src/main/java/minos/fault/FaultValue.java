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

/** What a fault has hit, and how hard. Only the history and faults.json hold it as plain data. */
public sealed interface FaultValue {

  /** All nodes that it names. */
  Set<String> nodes();

  /** The stored form, made of lists, maps, strings and numbers. */
  Object stored();

  /** A copy with other names for its nodes; a node without a new name is left out. */
  default FaultValue renamed(Function<String, Optional<String>> newName) {
    Function<Collection<String>, List<String>> renameAll =
        names -> names.stream().flatMap(old -> newName.apply(old).stream()).toList();
    return switch (this) {
      case Nodes(List<String> names) -> new Nodes(renameAll.apply(names));
      case Amounts(Map<String, Long> amounts) -> new Amounts(renamed(amounts, newName));
      case Changes(Map<String, NodeChange> changes) -> new Changes(renamed(changes, newName));
      case CutLinks(Grudge grudge) ->
          new CutLinks(
              new Grudge(
                  mapValues(
                      renamed(grudge.drops(), newName),
                      dropped -> Set.copyOf(renameAll.apply(dropped)))));
    };
  }

  private static <T> Map<String, T> renamed(
      Map<String, T> byNode, Function<String, Optional<String>> newName) {
    Map<String, T> kept = new TreeMap<>();
    byNode.forEach((node, value) -> newName.apply(node).ifPresent(other -> kept.put(other, value)));
    return kept;
  }

  /** The nodes of a kill, a pause or a custom fault. */
  record Nodes(List<String> names) implements FaultValue {
    /** The value of a fault that found no node to hit. */
    public static final Nodes NOBODY = new Nodes(List.of());

    @Override
    public Set<String> nodes() {
      return new TreeSet<>(names);
    }

    @Override
    public Object stored() {
      return names;
    }
  }

  /** The links of a partition; its type says what happens to their packets. */
  record CutLinks(Grudge grudge) implements FaultValue {
    public CutLinks {
      grudge = grudge.in(Grudge.Manner.DROP);
    }

    @Override
    public Set<String> nodes() {
      Set<String> named = new TreeSet<>(grudge.drops().keySet());
      grudge.drops().values().forEach(named::addAll);
      named.remove(Grudge.CLIENTS);
      return named;
    }

    @Override
    public Object stored() {
      return mapValues(grudge.drops(), List::copyOf);
    }
  }

  /**
   * How much the packets of each node are disturbed, in the unit of the {@link
   * minos.cluster.Trouble}.
   */
  record Amounts(Map<String, Long> byNode) implements FaultValue {
    @Override
    public Set<String> nodes() {
      return new TreeSet<>(byNode.keySet());
    }

    @Override
    public Object stored() {
      return new TreeMap<>(byNode);
    }
  }

  /** What the faults of all other families do to each node. */
  record Changes(Map<String, NodeChange> byNode) implements FaultValue {
    @Override
    public Set<String> nodes() {
      return new TreeSet<>(byNode.keySet());
    }

    @Override
    public Object stored() {
      return mapValues(byNode, NodeChange::label);
    }
  }

  /** The cut links; only for the value of a partition. */
  default Grudge grudge() {
    return ((CutLinks) this).grudge();
  }

  /** The amounts by node; only for the value of a packet fault. */
  default Map<String, Long> amounts() {
    return ((Amounts) this).byNode();
  }

  /** The changes by node; only for {@link Changes}. */
  default Map<String, NodeChange> changes() {
    return ((Changes) this).byNode();
  }

  /**
   * Reads what {@link #stored} returns.
   *
   * @throws IllegalArgumentException with one clear line if no fault of the family has this value
   */
  static FaultValue read(Fault.Family family, Object stored) {
    return switch (family) {
      case KILL, PAUSE, CUSTOM -> new Nodes(names("the fault", stored));
      case PARTITION -> {
        Map<String, Set<String>> drops = new TreeMap<>();
        byNode(
                stored,
                Object.class,
                "a partition maps each node to the nodes whose packets it drops")
            .forEach((node, dropped) -> drops.put(node, Set.copyOf(names(node, dropped))));
        yield new CutLinks(new Grudge(drops));
      }
      case PACKETS ->
          new Amounts(
              mapValues(
                  byNode(stored, Number.class, "each node needs a number"), Number::longValue));
      case CLOCK, DISK, CRASH, WIPE, MEMBERS, RESOURCES, UPGRADE ->
          new Changes(
              mapValues(
                  byNode(
                      stored,
                      String.class,
                      "a fault maps each node to a text that says what happens to it"),
                  text -> NodeChangeParser.parse(family, text)));
    };
  }

  private static <T> Map<String, T> byNode(Object stored, Class<T> kind, String expected) {
    if (!(stored instanceof Map<?, ?> map)
        || map.isEmpty()
        || !map.values().stream().allMatch(kind::isInstance)) {
      throw new IllegalArgumentException(expected + ", not " + stored);
    }
    Map<String, T> values = new TreeMap<>();
    map.forEach((node, value) -> values.put(String.valueOf(node), kind.cast(value)));
    return values;
  }

  private static List<String> names(String owner, Object stored) {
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

  /** The system calls that the fault strikes; none for other faults. */
  default Stream<CallPoint> callPoints() {
    return this instanceof Changes(Map<String, NodeChange> byNode)
        ? byNode.values().stream()
            .flatMap(change ->
                change instanceof NodeChange.AtCall(CallPoint point)
                    ? Stream.of(point)
                    : Stream.empty())
        : Stream.empty();
  }
}
