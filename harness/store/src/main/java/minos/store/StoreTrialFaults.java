package minos.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeRole;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.target.PartitionShape;
import minos.fault.target.TargetChooser;
import minos.secret.Masker;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.time.Attempt;
import minos.time.Polling;
import minos.time.Time;

/**
 * The faults of {@code minos try}: one restart and one partition. They use the parts of a
 * description that no operation needs, and whose mistakes a run would blame on the store.
 *
 * @param isServing whether some node accepts a write within a few failovers
 */
record StoreTrialFaults(
    StoreDescription store,
    Cluster cluster,
    Time time,
    StoreTrial.Listener listener,
    Polling.Condition<ClusterFailed> isServing) {

  /** Only a safeguard: each start and each partition has its own, shorter limit. */
  private static final Duration FAULT_LIMIT = Duration.ofMinutes(10);

  private static final int SMALLEST_CLUSTER_WITH_FAILOVER = 3;

  private interface Steps {
    void run() throws FaultNotInjected, ClusterFailed;
  }

  /** Machines and attached servers get none: a trial keeps no journal from which to heal them. */
  static Set<Capability> capabilitiesIn(World world, StoreDescription store, int nodes) {
    if (world.isRemote() || store.attachment().isPresent()) {
      return Set.of();
    }
    Map<Capability, String> missing = new DescribedStoreSystem(store).lacks(world);
    Set<Capability> wanted = new TreeSet<>();
    if (store.promises().faults().contains(Fault.Family.KILL.label())) {
      wanted.add(Capability.KILL);
    }
    if (nodes > 1 && store.promises().faults().contains(Fault.Family.PARTITION.label())) {
      wanted.add(Capability.PARTITION);
    }
    wanted.removeAll(missing.keySet());
    return Collections.unmodifiableSet(wanted);
  }

  /** Returns whether the store served again after each fault. */
  boolean tryAll(Set<Capability> capabilities) throws ClusterFailed {
    // The first server often founds the cluster, and has no command for joining it again.
    String name = cluster.roles().mainRole().nodes().getFirst();
    if (!cluster.roles().nodes(NodeRole::isFaultTarget).contains(name)) {
      return true;
    }
    Node node =
        cluster.nodes().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    return (!capabilities.contains(Capability.KILL) || tryRestart(node))
        && (!capabilities.contains(Capability.PARTITION) || tryPartition(name));
  }

  private boolean tryRestart(Node node) throws ClusterFailed {
    RoleDescription role = store.roleOf(node.name());
    List<Duration> outages = new ArrayList<>();
    boolean servesAgain =
        attempt(
            "kill " + node.name() + ", and start it again",
            () -> {
              perform(() -> {
                node.kill();
                return node.state();
              });
              if (cluster.roles().mainRole().nodes().size() >= SMALLEST_CLUSTER_WITH_FAILOVER) {
                awaitWrite().ifPresent(outages::add);
              }
              perform(() -> {
                node.start();
                return node.state();
              });
            },
            role.serverSourceLine(node.name())
                + ": the command must also start a server whose {data} exists; move first steps to"
                + " 'prepare', give a step of 'setup' 'each: start', or leave 'kill' out of"
                + " 'promises'");
    // An election timeout is usually drawn from a range that ends at twice its start.
    outages.stream()
        .filter(it -> it.compareTo(store.failoverTime()) > 0)
        .forEach(it ->
            listener.onSlowFailover(it, Duration.ofSeconds(it.multipliedBy(2).toSeconds() + 1)));
    return servesAgain;
  }

  /** Returns how long it took until a write succeeded; empty if none did. */
  private Optional<Duration> awaitWrite() throws ClusterFailed {
    long startNanos = time.nanos();
    return isServing.holds()
        ? Optional.of(Duration.ofNanos(time.nanos() - startNanos))
        : Optional.empty();
  }

  private boolean tryPartition(String node) throws ClusterFailed {
    List<String> others =
        TargetChooser.partitionableNodes(cluster.roles()).stream()
            .filter(it -> !it.equals(node))
            .toList();
    return others.isEmpty()
        || attempt(
            "cut " + node + " off, and heal that",
            () ->
                perform(() -> {
                  var unusedCut =
                      cluster.network().drop(PartitionShape.separateGroups(List.of(node), others));
                  return cluster.network().heal();
                }),
            store.roleOf(node).sourceLine("member")
                + ": servers must reach each other at the addresses that Minos gives them, or"
                + " leave 'partition' out of 'promises'");
  }

  private boolean attempt(String what, Steps fault, String remedy) throws ClusterFailed {
    Optional<String> problem;
    try {
      fault.run();
      problem =
          isServing.holds()
              ? Optional.empty()
              : Optional.of(
                  "no write succeeded afterwards; if the store needs longer to elect a leader,"
                      + " raise 'takeover'");
    } catch (FaultNotInjected e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    }
    listener.onFault(what, problem.map(it -> Masker.maskOutput(it + "\n" + remedy)));
    return problem.isEmpty();
  }

  /** A starting server reports its readiness on the event loop, so that has to run meanwhile. */
  private <T> void perform(Callable<T> fault) throws FaultNotInjected {
    List<Attempt<T>> results = new ArrayList<>();
    time.offload(fault, results::add);
    if (!time.await(FAULT_LIMIT, () -> !results.isEmpty())) {
      throw new FaultNotInjected("it did not end");
    }
    T unused = results.getFirst().orThrow(FaultNotInjected.class);
  }
}
