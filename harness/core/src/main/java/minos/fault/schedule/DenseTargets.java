package minos.fault.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.NamedPartitionShape;
import minos.fault.target.PartitionShape;
import minos.fault.target.RolePartitions;
import minos.generate.Seed;

/**
 * Chooses the nodes of a fault in a {@link DenseRound}, by what they are doing when it begins.
 * Leader and followers are those of the main role.
 *
 * @param selected all faults that may be drawn
 */
record DenseTargets(Roles roles, List<Fault> selected, StoreView view, Seed seed) {
  private static final long DELAY_MAX_NANOS = 100_000_000;

  DenseTargets at(StoreView now, Seed own) {
    return new DenseTargets(roles, selected, now, own);
  }

  private List<String> nodes() {
    return roles.main().nodes();
  }

  private Fault inMainRole(Fault fault) {
    return roles.areNamed() ? new Fault.InRole(fault, roles.main().name()) : fault;
  }

  /**
   * The leader; for a store that does not name it, the node that has acknowledged a change last.
   */
  String leader() {
    return view.leader()
        .or(() -> view.nodeOf(StoreEvent.Kind.WRITE))
        .filter(nodes()::contains)
        .orElseGet(() -> seed.pick(nodes()));
  }

  /** The other nodes in random order, but those first that no fault keeps away. */
  List<String> followers() {
    Set<String> away = view.away();
    String leader = leader();
    return seed.shuffle(nodes()).stream()
        .filter(node -> !node.equals(leader))
        .sorted(Comparator.comparing(away::contains))
        .toList();
  }

  int minority() {
    return Math.max(1, (nodes().size() - 1) / 2);
  }

  /**
   * Takes the leader away; in a partition, followers that have its latest changes may go with it.
   */
  Fault leader(FaultType type) {
    if (!type.isBetweenNodes()) {
      return view.leader().isPresent()
          ? inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.LEADER))
          : Fault.on(type, List.of(leader()));
    }
    List<String> side =
        Stream.concat(
                Stream.of(leader()),
                followers().stream().limit(seed.child("company").below(minority())))
            .toList();
    return separated(type, NamedPartitionShape.LEADER, side);
  }

  /** Cuts off the nodes that were paused last; the leader if no pause has taken effect. */
  Fault paused(FaultType type) {
    return view.active().reversed().stream()
        .filter(fault -> fault.fault().family() == Fault.Family.PAUSE)
        .findFirst()
        .map(pause -> pause.nodes().stream().sorted().toList())
        .filter(side -> !side.isEmpty())
        .map(side -> separated(type, new ExplicitTargetNodes(side), side))
        .orElseGet(() -> leader(type));
  }

  /** Takes as many followers away as the leader can do without. */
  Fault followers(FaultType type) {
    List<String> side = followers().stream().limit(minority()).toList();
    if (side.isEmpty()) {
      return leader(type);
    }
    return type.isBetweenNodes()
        ? separated(type, NamedPartitionShape.FOLLOWERS, side)
        : Fault.on(type, side);
  }

  /** Hits all nodes, of all roles that faults may hit. */
  Fault all(FaultType type) {
    return roles.faultTargets().size() > 1
        ? Fault.on(type, roles.nodes(NodeRole::isFaultTarget))
        : inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.ALL));
  }

  /** Takes these nodes away. */
  Fault away(FaultType type, List<String> side) {
    return type.isBetweenNodes()
        ? separated(type, new ExplicitTargetNodes(side), side)
        : Fault.on(type, side);
  }

  /**
   * Lets the leader's messages pass but not the replies, so that it does not know what its
   * followers have stored.
   */
  Fault deafLeader(FaultType type) {
    if (!type.isBetweenNodes()) {
      return leader(type);
    }
    List<String> others = roles.nodes(role -> role.isFaultTarget() && !role.equals(roles.main()));
    if (!others.isEmpty() && (followers().isEmpty() || seed.child("others").flip())) {
      // It still reaches its followers, but not those that may choose another leader.
      return partition(
          type,
          new ExplicitTargetNodes(List.of(leader())),
          PartitionShape.separateGroups(List.of(leader()), others));
    }
    return partition(
        type, NamedPartitionShape.ONE_WAY, new Grudge(Map.of(leader(), Set.copyOf(followers()))));
  }

  /** Whether the type is selected for the main role. */
  boolean hitsMainRole(FaultType type) {
    return !roles.areNamed()
        || among(type, fault -> fault.role().equals(Optional.of(roles.main().name()))).isPresent();
  }

  /** Any of the usual targets of the type. */
  Fault any(FaultType type) {
    return among(type, fault -> true).orElseThrow();
  }

  /** Any target outside the main role; within it if the type has none there. */
  Fault otherRole(FaultType type) {
    return among(type, fault -> !fault.role().equals(Optional.of(roles.main().name())))
        .orElseGet(() -> any(type));
  }

  private Optional<Fault> among(FaultType type, Predicate<Fault> wanted) {
    return Optional.of(
            selected.stream().filter(fault -> fault.type().equals(type)).filter(wanted).toList())
        .filter(faults -> !faults.isEmpty())
        .map(faults -> new NamedFaults(type.label(), faults).draw(seed));
  }

  /**
   * Hits the nodes that no fault keeps away. When one separation replaces another, these are all
   * that the old majority and the new one have in common, so only they can pass on what was
   * acknowledged.
   */
  Fault remaining(FaultType type) {
    if (!hitsMainRole(type)) {
      return any(type);
    }
    Set<String> away = view.away();
    List<String> remaining =
        seed.shuffle(nodes()).stream()
            .filter(node -> !away.contains(node))
            .limit(type.losesData() ? minority() : nodes().size())
            .toList();
    return remaining.isEmpty()
        ? inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.ONE))
        : Fault.on(type, remaining);
  }

  Fault nodeOf(StoreEvent.Kind event, FaultType type) {
    return Fault.on(
        type, List.of(view.nodeOf(event).filter(nodes()::contains).orElseGet(this::leader)));
  }

  /**
   * Delays all packets, so that messages are under way for a good part of the time, but elections
   * still succeed.
   */
  Fault delayed(FaultType type, long electionNanos) {
    long most = Math.min(electionNanos / 8, DELAY_MAX_NANOS);
    long millis = Math.max(1, seed.between(most / 4, most) / 1_000_000);
    Map<String, Long> delays =
        roles.nodes(NodeRole::isFaultTarget).stream()
            .collect(Collectors.toMap(Function.identity(), node -> millis));
    return new Fault.Resolved(
        new Fault.OnNodes(type, AutomaticTargetNodes.ALL), new FaultValue.Amounts(delays));
  }

  private Fault separated(FaultType type, PartitionShape shape, List<String> side) {
    Grudge grudge =
        PartitionShape.separateGroups(
            side,
            RolePartitions.partitionableNodes(roles).stream()
                .filter(node -> !side.contains(node))
                .toList());
    return partition(
        type, view.leader().isPresent() ? shape : new ExplicitTargetNodes(side), grudge);
  }

  private Fault partition(FaultType type, PartitionShape shape, Grudge grudge) {
    Fault fault = new Fault.Partition(type, shape);
    return new Fault.Resolved(
        shape instanceof ExplicitTargetNodes ? fault : inMainRole(fault),
        new FaultValue.CutLinks(grudge));
  }
}
