package minos.fault.inject;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.Roles;
import minos.cluster.SystemCalls;
import minos.fault.BuiltInFaultType;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.inject.ProcessFaultInjector.GracefulStopInjector;
import minos.fault.target.PartitionShape;
import minos.fault.target.RolePair;
import minos.fault.target.TargetChooser;
import minos.fault.target.TargetNodes;
import minos.generate.Seed;

/**
 * Injects and heals all faults of one cluster. Its calls block until a change is proven, or has
 * failed.
 */
final class FaultInjector {
  private final Cluster cluster;
  private final Roles rolesAtStart;
  private final NetworkFaultInjector network;
  private final ProcessFaultInjector kills;
  private final ProcessFaultInjector pauses;
  private final ProcessFaultInjector permanentKills;
  private final MultiNodeFaultInjector clocks;
  private final MultiNodeFaultInjector disks;
  private final MultiNodeFaultInjector crashes;
  private final MultiNodeFaultInjector wipes;
  private final MultiNodeFaultInjector resources;
  private final MembershipChangeInjector members;
  private final UpgradeInjector upgrades;
  private final CustomFaultInjector customFaults;
  private final GracefulStopInjector gracefulStops;
  private final CallPointInjector systemCallFaults;
  private final FileCorruptor corruptor;

  /** See {@link #withLinkLock}. */
  private final Object linkLock = new Object();

  FaultInjector(Cluster cluster) {
    this.cluster = cluster;
    rolesAtStart = cluster.roles();
    DataLossLimit lossLimit = new DataLossLimit(cluster::roles);
    MembershipChangeRequester requester = new MembershipChangeRequester(cluster);
    network = new NetworkFaultInjector(cluster);
    kills = new ProcessFaultInjector(cluster, State.GONE, Node::start);
    gracefulStops = new GracefulStopInjector(kills);
    pauses = new ProcessFaultInjector(cluster, State.PAUSED, Node::resume);
    permanentKills = new ProcessFaultInjector(cluster, State.LOST, /* undo= */ node -> {});
    clocks = new MultiNodeFaultInjector(cluster, new ClockFaultInjector(), lossLimit);
    corruptor = new FileCorruptor(cluster);
    disks =
        new MultiNodeFaultInjector(cluster, new DiskFaultInjector(cluster, corruptor), lossLimit);
    systemCallFaults = new CallPointInjector(linkLock);
    // Crashes are injected either at system calls or at points in the store's code, never both.
    boolean interceptsSystemCalls =
        cluster.nodes().stream().anyMatch(node -> SystemCalls.of(node).isPresent());
    crashes =
        new MultiNodeFaultInjector(
            cluster,
            interceptsSystemCalls ? systemCallFaults : new CrashPointInjector(cluster),
            lossLimit);
    wipes = new MultiNodeFaultInjector(cluster, new WipeInjector(requester), lossLimit);
    resources = new MultiNodeFaultInjector(cluster, new ResourceLimitInjector(), lossLimit);
    members = new MembershipChangeInjector(cluster, requester, lossLimit);
    upgrades = new UpgradeInjector(cluster);
    customFaults = new CustomFaultInjector(cluster);
  }

  /**
   * Chooses the targets of a fault, and injects it.
   *
   * @param active the other faults, which stay active
   */
  FaultOutcome inject(Fault fault, ActiveFaults active, Seed seed) {
    // Spares (nodes that joined during the run) were not prepared for clock and disk faults.
    // Network and membership faults, the ones that can hit a node again, need no preparation.
    boolean needsStoreSupport = fault.requiredCapability().needsHelp();
    boolean includesSpares = !needsStoreSupport || canHitNodeAgain(fault.family());
    Roles roles = includesSpares ? cluster.roles() : rolesAtStart;
    TargetChooser chooser = new TargetChooser(cluster, roles, active.leaders(), fault.role());
    return withLinkLock(fault.family(), () -> inject(fault, chooser, active, seed));
  }

  private FaultOutcome inject(Fault fault, TargetChooser chooser, ActiveFaults active, Seed seed) {
    return switch (fault) {
      case Fault.Partition(FaultType type, PartitionShape shape) ->
          network.partition(type, chooser.choose(shape, seed), active);
      case Fault.BetweenRoles(FaultType type, RolePair pair) ->
          network.partition(type, pair.grudge(cluster.roles()), active);
      case Fault.InRole confined -> inject(confined.inner(), chooser, active, seed);
      case Fault.OnNodes(FaultType type, TargetNodes targets) ->
          inject(type, targets, chooser, active, seed);
      case Fault.Resolved(Fault original, FaultValue value) ->
          injector(original.type()).injectResolved(original.type(), value, active);
    };
  }

  private FaultOutcome inject(
      FaultType type, TargetNodes targets, TargetChooser chooser, ActiveFaults active, Seed seed) {
    Set<String> excludedNodes =
        canHitNodeAgain(type.family()) ? Set.of() : active.nodes(type.family());
    try {
      TargetNodes.Choice choice =
          chooser.choose(targets, seed, type.requiredState(), excludedNodes);
      return choice.nodes().isEmpty()
          ? FaultOutcome.notApplicable(choice.notes())
          : injector(type).inject(type, choice.nodes(), active, seed).withNotes(choice.notes());
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(e);
    }
  }

  /** Whether a fault can hit a node that already has a fault of the same family. */
  private static boolean canHitNodeAgain(Family family) {
    return family.has(FamilyTrait.STACKS_ON_NODE);
  }

  /** Keeps a pending system call fault from killing its node while links change. */
  private FaultOutcome withLinkLock(Family family, Supplier<FaultOutcome> change) {
    if (!family.has(FamilyTrait.AFFECTS_LINKS)) {
      return change.get();
    }
    synchronized (linkLock) {
      return change.get();
    }
  }

  /** If true, armed faults (which wait for a system call until they are healed) stop waiting. */
  void setDisarmed(boolean disarmed) {
    systemCallFaults.setDisarmed(disarmed);
  }

  private TargetedFaultInjector killInjector(FaultType type) {
    if (type == BuiltInFaultType.STOP) {
      return gracefulStops;
    }
    return type == BuiltInFaultType.KILL_FOR_GOOD ? permanentKills : kills;
  }

  private TargetedFaultInjector injector(FaultType type) {
    return switch (type.family()) {
      case PARTITION, PACKETS -> network;
      case KILL -> killInjector(type);
      case PAUSE -> pauses;
      case CLOCK -> clocks;
      case DISK -> disks;
      case CRASH -> crashes;
      case WIPE -> wipes;
      case MEMBERS -> members;
      case RESOURCES -> resources;
      case UPGRADE -> upgrades;
      case CUSTOM -> customFaults;
    };
  }

  /**
   * Heals the faults of a family (the fault types that are healed together), except the given
   * active faults.
   *
   * @param active the faults that stay active, in all families
   * @param hasNewerFault tests whether a newer fault has since killed or paused a node
   */
  FaultOutcome heal(Family family, ActiveFaults active, Predicate<String> hasNewerFault) {
    return withLinkLock(family, () -> healFamily(family, active, hasNewerFault))
        .merge(customFaults.healDelayed(active));
  }

  private FaultOutcome healFamily(
      Family family, ActiveFaults active, Predicate<String> hasNewerFault) {
    Set<String> stillFaulty = active.nodes(family);
    Set<String> wiped = active.wipedNodes();
    return switch (family) {
      case PARTITION, PACKETS -> network.heal(family, active);
      case KILL -> {
        Predicate<String> mustNotRestart =
            hasNewerFault
                .or(stillFaulty::contains)
                .or(wiped::contains)
                .or(active.damagedNodes()::contains)
                .or(active.armedNodes()::contains);
        yield kills.heal(mustNotRestart, active.nodes(Family.PAUSE));
      }
      case PAUSE -> pauses.heal(hasNewerFault.or(stillFaulty::contains), /* paused= */ Set.of());
      case CLOCK -> clocks.heal(stillFaulty, wiped);
      case DISK -> disks.heal(stillFaulty, wiped);
      case CRASH -> crashes.heal(stillFaulty, wiped);
      case WIPE -> readmit(stillFaulty, wiped);
      case MEMBERS ->
          members.heal(
              active.nodes(
                  List.of(BuiltInFaultType.MEMBERS_REMOVE, BuiltInFaultType.MEMBERS_DEMOTE)));
      case RESOURCES -> resources.heal(stillFaulty, wiped);
      case UPGRADE -> upgrades.heal(active);
      case CUSTOM -> customFaults.heal(active);
    };
  }

  /**
   * Readmits wiped nodes, and then heals the other faults on them, which had to wait while they
   * were down.
   */
  private FaultOutcome readmit(Set<String> stillFaulty, Set<String> wiped) {
    FaultOutcome healed = wipes.heal(stillFaulty, /* wiped= */ Set.of());
    for (MultiNodeFaultInjector each : List.of(clocks, disks, crashes, resources)) {
      healed = healed.merge(each.healDelayed(wiped));
    }
    return healed;
  }

  Set<String> nodesWithDamagedData() {
    return corruptor.nodesWithDamagedData();
  }
}
