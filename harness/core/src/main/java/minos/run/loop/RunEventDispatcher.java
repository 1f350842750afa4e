package minos.run.loop;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.Node;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultRecord;
import minos.fault.Situation;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.StoreView;
import minos.run.RunPlan;
import minos.run.ballast.BallastLoad;
import minos.sighting.SightingLog;
import minos.time.Time;

/**
 * Forwards faults and store events to the components that react to them. Used on the run's event
 * loop.
 */
final class RunEventDispatcher {
  private static final String NO_NODE = "";

  private final RunPlan plan;
  private final Cluster cluster;
  private final HistoryRecorder recorder;
  private final LeaderRecorder leaders;
  private final Optional<ClientRouter> router;

  /** Makes clients reread, after an election, the objects that were written around faults. */
  private final Optional<Rereads> rereads;

  private final SituationCounter situations;

  private final boolean reactsToStore;
  private final List<String> nodes;
  private final Optional<SightingLog> sightings;
  private Optional<BallastLoad> ballast = Optional.empty();
  private Optional<String> cutOffLeader = Optional.empty();
  private String steadyNode = NO_NODE;
  private long lastFaultChangeNanos;

  RunEventDispatcher(
      RunPlan plan,
      Cluster cluster,
      HistoryRecorder recorder,
      LeaderRecorder leaders,
      Optional<ClientRouter> router,
      Optional<Rereads> rereads) {
    this.plan = plan;
    this.cluster = cluster;
    this.recorder = recorder;
    this.leaders = leaders;
    this.router = router;
    this.rereads = rereads;
    this.nodes = cluster.roles().mainRole().nodes();
    this.situations = new SituationCounter(nodes, plan.faults().storeMemory());

    this.reactsToStore = plan.faults().schedule().reactsToStore();
    this.sightings = cluster.sightingLog();
  }

  /**
   * Begins to watch the store, if the schedule or the ballast (background writes) needs its events.
   *
   * @param reserve the clients that are held back for the next leader
   */
  void watch(ClientReserve reserve, Optional<BallastLoad> ballastLoad) {
    ballast = ballastLoad;
    if (reactsToStore) {
      leaders.watchStore(() -> onElection(reserve));
      sightings.ifPresent(it -> recorder.watchWeakMoments(it, nodes));
      recorder.observer().events().listen(this::onEvent);
    } else if (ballast.isPresent()) {
      leaders.watchStore(() -> {}); // the ballast listens to the events itself
    }
  }

  /**
   * Starts the ballast halfway through the load, unless it {@link #startsBallastAtOnce}. Ballast
   * provokes snapshots, so the first half is left for testing catch-up from the log.
   */
  void startBallast(BallastLoad load, Time time) {
    StoreEvents events = recorder.observer().events();
    events.listen(event -> {
      if (event == StoreEvent.Kind.LEADER) {
        leaders.lastLeader().ifPresent(load::onLeaderElected);
      } else if (event == StoreEvent.Kind.HEAL || event == StoreEvent.Kind.RESTART) {
        load.onHealed();
      }
    });
    Runnable announceBallast =
        () ->
            events.add(
                new StoreEvent(StoreEvent.Kind.BALLAST, /* node= */ ""),
                recorder.nanosSinceStart());
    time.after(
        startsBallastAtOnce() ? 0 : plan.loadDuration().toNanos() / 2,
        () -> load.start(announceBallast));
  }

  /**
   * Runs with a single node or a repeating fault script start ballast at once. So do 75% of the
   * runs of a store with slow failover, since such runs have time for only a few rounds of faults.
   */
  private boolean startsBallastAtOnce() {
    long failoverNanos = cluster.takeover().toNanos();
    boolean hasSlowFailover = failoverNanos >= StoreView.SLOW_FAILOVER_NANOS;
    return cluster.nodes().size() == 1
        || plan.faults().script().filter(FaultScript::repeats).isPresent()
        || (hasSlowFailover && plan.background().seed().child("start").below(4) > 0);
  }

  /** Called with all faults whenever a fault begins or ends. */
  void onFaultsChanged(List<FaultRecord> faults) {
    router.ifPresent(ClientRouter::probeAllNodes);
    rereads.ifPresent(Rereads::afterFault);
    ballast.ifPresent(load -> reportCutOffLeader(faults, load));
    if (!faults.isEmpty() && isActiveDiskError(faults.getLast())) {
      ballast.ifPresent(BallastLoad::onDiskError);
      recorder.observer().overwriteGuard().onDiskError(recorder.nanosSinceStart());
    }
    if (reactsToStore) {
      situations.onFaultsChanged(faults, recorder.nanosSinceStart());
      lastFaultChangeNanos = recorder.nanosSinceStart();
      markSteady(NO_NODE);
    }
  }

  private static boolean isActiveDiskError(FaultRecord fault) {
    return fault.fault().type() == BuiltInFaultType.ERROR_AT_CALL && !fault.healed();
  }

  private void reportCutOffLeader(List<FaultRecord> faults, BallastLoad load) {
    Optional<String> previous = cutOffLeader;
    cutOffLeader = leaders.lastLeader().filter(leader -> isCutOff(leader, faults));
    if (!cutOffLeader.equals(previous)) {
      cutOffLeader.ifPresent(load::onLeaderCutOff);
    }
  }

  private boolean isCutOff(String node, List<FaultRecord> faults) {
    return faults.stream()
        .filter(fault -> !fault.healed() && fault.fault().type().isNodePartition())
        .anyMatch(fault -> fault.unavailableNodes(nodes).contains(node));
  }

  private void onElection(ClientReserve reserve) {
    router.ifPresent(it -> leaders.lastLeader().ifPresent(it::onLeaderElected));
    reserve.allowNextOperationAtOnce();
    router.ifPresent(ClientRouter::probeAllNodes);
    rereads.ifPresent(it -> it.afterElection(recorder.nanosSinceStart(), leaders.formerLeader()));
  }

  private void onEvent(StoreEvent.Kind kind) {
    StoreView.SeenEvent event = recorder.observer().events().latestOf(kind);
    situations.onEvent(kind, event);
    if (kind == StoreEvent.Kind.WRITE && event.beganNanos() > lastFaultChangeNanos) {
      // If the store reports no leader, take the node that acknowledged the write.
      markSteady(leaders.lastLeader().orElse(event.node()));
    }
  }

  /**
   * How often the run reached each situation: a state of the cluster that arises only from several
   * faults in a certain order.
   */
  Map<Situation, Integer> situations() {
    return situations.counts();
  }

  /**
   * Marks the leader's system calls as routine, from an acknowledged write until the next fault
   * begins or ends. This distinguishes them from the rarer system calls of an election, catch-up or
   * recovery. See {@link minos.cluster.SystemCalls#setSteadyLeader}.
   */
  private void markSteady(String name) {
    if (!name.equals(steadyNode)) {
      steadyNode = name;
      for (Node node : cluster.nodes()) {
        SystemCalls.of(node).ifPresent(calls -> calls.setSteadyLeader(node.name().equals(name)));
      }
    }
  }
}
