package minos.fault.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.cluster.Trouble;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.NamedPartitionShape;
import minos.fault.target.PartitionShape;
import minos.fault.target.TargetChooser;
import minos.generate.Seed;

/**
 * Chooses a fault's nodes in a round of {@code --fault-schedule dense}, by their state when the
 * fault begins. A role is a kind of server, such as router or storage; "leader" and "followers"
 * belong to the main role, the one whose leader the run tracks. A "side" is a group of nodes that a
 * fault isolates.
 *
 * @param selectedFaults all faults that may be drawn
 */
record DenseTargets(Roles roles, List<Fault> selectedFaults, StoreView view, Seed seed) {
  private static final long DELAY_MAX_NANOS = 100_000_000;

  /** The packets that prove a partition must still arrive in time. */
  private static final long LEADER_DELAY_MAX_NANOS = 2_000_000_000;

  DenseTargets withView(StoreView newView, Seed newSeed) {
    return new DenseTargets(roles, selectedFaults, newView, newSeed);
  }

  private List<String> mainRoleNodes() {
    return roles.mainRole().nodes();
  }

  private Fault inMainRole(Fault fault) {
    return roles.areNamed() ? new Fault.InRole(fault, roles.mainRole().name()) : fault;
  }

  /** The leader or, if the store reports none, the node that last acknowledged a write. */
  String leader() {
    return view.leader()
        .or(() -> view.nodeOf(StoreEvent.Kind.WRITE))
        .filter(mainRoleNodes()::contains)
        .orElseGet(() -> seed.pick(mainRoleNodes()));
  }

  /** The non-leaders in random order, with isolated nodes last. */
  List<String> followers() {
    Set<String> isolated = view.isolatedNodes();
    String leader = leader();
    return seed.shuffle(mainRoleNodes()).stream()
        .filter(node -> !node.equals(leader))
        .sorted(Comparator.comparing(isolated::contains))
        .toList();
  }

  int minoritySize() {
    return Math.max(1, (mainRoleNodes().size() - 1) / 2);
  }

  /** Isolates the leader; a partition may put some up-to-date followers on its side. */
  Fault leader(FaultType type) {
    return leaderWithFollowers(type, seed.child("company").below(minoritySize()));
  }

  /**
   * Isolates the leader; a partition puts it in the largest possible minority. That also exposes a
   * leader that miscounts its quorum.
   */
  Fault leaderInLargestMinority(FaultType type) {
    return leaderWithFollowers(type, minoritySize() - 1);
  }

  private Fault leaderWithFollowers(FaultType type, int followersOnSide) {
    if (!type.isNodePartition()) {
      return view.leader().isPresent()
          ? inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.LEADER))
          : Fault.onNodes(type, List.of(leader()));
    }
    List<String> side =
        Stream.concat(Stream.of(leader()), followers().stream().limit(followersOnSide)).toList();
    return partitionOff(type, NamedPartitionShape.LEADER, side);
  }

  /** Cuts off the nodes that were paused last; the leader if no pause has taken effect. */
  Fault isolatePaused(FaultType type) {
    return view.activeFaults().reversed().stream()
        .filter(fault -> fault.fault().family() == Fault.Family.PAUSE)
        .findFirst()
        .map(pause -> pause.nodes().stream().sorted().toList())
        .filter(side -> !side.isEmpty())
        .map(side -> partitionOff(type, new ExplicitTargetNodes(side), side))
        .orElseGet(() -> leader(type));
  }

  /** Isolates as many followers as possible while keeping a majority. */
  Fault followers(FaultType type) {
    List<String> side = followers().stream().limit(minoritySize()).toList();
    if (side.isEmpty()) {
      return leader(type);
    }
    return type.isNodePartition()
        ? partitionOff(type, NamedPartitionShape.FOLLOWERS, side)
        : Fault.onNodes(type, side);
  }

  /** Hits all nodes of all targetable roles. */
  Fault onAllNodes(FaultType type) {
    return roles.faultTargets().size() > 1
        ? Fault.onNodes(type, roles.nodes(NodeRole::isFaultTarget))
        : inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.ALL));
  }

  Fault onNodes(FaultType type, List<String> side) {
    return type.isNodePartition()
        ? partitionOff(type, new ExplicitTargetNodes(side), side)
        : Fault.onNodes(type, side);
  }

  /**
   * Drops only the followers' messages to the leader, so it never learns what they have stored. If
   * the store has other roles, may cut the leader off from those instead.
   */
  Fault cutLeaderInbound(FaultType type) {
    if (!type.isNodePartition()) {
      return leader(type);
    }
    List<String> otherRoleNodes =
        roles.nodes(role -> role.isFaultTarget() && !role.equals(roles.mainRole()));
    if (!otherRoleNodes.isEmpty() && (followers().isEmpty() || seed.child("others").flip())) {
      // The leader still reaches its followers, but not the roles that may replace it.
      return partition(
          type,
          new ExplicitTargetNodes(List.of(leader())),
          PartitionShape.separateGroups(List.of(leader()), otherRoleNodes));
    }
    return partition(
        type, NamedPartitionShape.ONE_WAY, new Grudge(Map.of(leader(), Set.copyOf(followers()))));
  }

  Fault cutLeaderOutbound(FaultType type) {
    Map<String, Set<String>> drops =
        followers().stream().collect(Collectors.toMap(node -> node, node -> Set.of(leader())));
    return partition(type, NamedPartitionShape.ONE_WAY, new Grudge(drops));
  }

  /** Cuts the followers into two halves, which both reach the leader. */
  Fault splitFollowers(FaultType type) {
    List<String> all = followers();
    int half = all.size() / 2;
    return partition(
        type,
        NamedPartitionShape.BRIDGE,
        PartitionShape.separateGroups(all.subList(0, half), all.subList(half, all.size())));
  }

  /** Whether the type is selected for the main role. */
  boolean isSelectedForMainRole(FaultType type) {
    return !roles.areNamed() || drawMatching(type, this::namesMainRole).isPresent();
  }

  /** Whether the type is selected for the role of a node. */
  boolean isSelectedFor(String node, FaultType type) {
    Predicate<Fault> namesRole =
        fault -> fault.role().equals(Optional.of(roles.roleOf(node).name()));
    return drawMatching(type, roles.areNamed() ? namesRole : any -> true).isPresent();
  }

  private boolean namesMainRole(Fault fault) {
    return fault.role().equals(Optional.of(roles.mainRole().name()));
  }

  /** Draws one of the selected faults of the type. */
  Fault onAnyTarget(FaultType type) {
    return drawMatching(type, fault -> true).orElseThrow();
  }

  /** Any target outside the main role, falling back to the main role. */
  Fault onOtherRole(FaultType type) {
    return drawMatching(type, fault -> !namesMainRole(fault)).orElseGet(() -> onAnyTarget(type));
  }

  private Optional<Fault> drawMatching(FaultType type, Predicate<Fault> filter) {
    List<Fault> matching =
        selectedFaults.stream().filter(fault -> fault.type().equals(type)).filter(filter).toList();
    return matching.isEmpty()
        ? Optional.empty()
        : Optional.of(new NamedFaults(type.label(), matching).draw(seed));
  }

  /**
   * Hits the nodes that are not isolated. When the majority shifts to other nodes, these are in
   * both the old and the new one, so only they can pass on acknowledged writes.
   */
  Fault onConnectedNodes(FaultType type) {
    if (!isSelectedForMainRole(type)) {
      return onAnyTarget(type);
    }
    Set<String> isolated = view.isolatedNodes();
    List<String> connected =
        seed.shuffle(mainRoleNodes()).stream()
            .filter(node -> !isolated.contains(node))
            .limit(type.losesData() ? minoritySize() : mainRoleNodes().size())
            .toList();
    return connected.isEmpty()
        ? inMainRole(new Fault.OnNodes(type, AutomaticTargetNodes.ONE))
        : Fault.onNodes(type, connected);
  }

  Fault onNodeOfLatestEvent(StoreEvent.Kind event, FaultType type) {
    return Fault.onNodes(
        type,
        List.of(view.nodeOf(event).filter(mainRoleNodes()::contains).orElseGet(this::leader)));
  }

  /** Delays all packets, so that messages are often in flight, but elections still succeed. */
  Fault delayPackets(FaultType type, long electionNanos) {
    long maxNanos = Math.min(electionNanos / 8, DELAY_MAX_NANOS);
    return delay(
        new Fault.OnNodes(type, AutomaticTargetNodes.ALL),
        roles.nodes(NodeRole::isFaultTarget),
        seed.between(maxNanos / 4, maxNanos));
  }

  Fault delayLeader(FaultType type, long nanos) {
    return delay(
        Fault.onNodes(type, List.of(leader())),
        List.of(leader()),
        Math.min(nanos, LEADER_DELAY_MAX_NANOS));
  }

  private Fault delay(Fault fault, List<String> nodes, long nanos) {
    long millis = Math.max(1, view.bounds().limit(Trouble.DELAY, nanos / 1_000_000));
    Map<String, Long> delays =
        nodes.stream().collect(Collectors.toMap(node -> node, node -> millis));
    return new Fault.Resolved(fault, new FaultValue.PacketFaultAmounts(delays));
  }

  /** Cuts the side off from all other nodes. The shape only names the fault. */
  private Fault partitionOff(FaultType type, PartitionShape shape, List<String> side) {
    Grudge grudge =
        PartitionShape.separateGroups(
            side,
            TargetChooser.partitionableNodes(roles).stream()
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

  /**
   * The share of the nodes that are outside the main role, such as the storage nodes behind one
   * router.
   */
  int otherRolesPercent() {
    int mainRolePercent =
        100 * mainRoleNodes().size() / roles.nodes(NodeRole::isFaultTarget).size();
    return 100 - mainRolePercent;
  }
}
