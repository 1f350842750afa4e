package minos.run.loop;

import java.util.List;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.StoreView;
import minos.run.RunPlan;
import minos.run.UnrecordedClient;
import minos.run.ballast.BallastLoad;
import minos.time.Time;

/** Starts the ballast (background writes), and forwards store events to it. */
record BallastStarter(RunPlan plan, Cluster cluster, Time time, HistoryRecorder recorder) {
  /** Creates the ballast load; empty if the run has no ballast. */
  Optional<BallastLoad> create(UnrecordedClient.Factory clients) {
    List<String> nodes = cluster.roles().clientNodes();
    var context =
        new BallastLoad.LoadContext(
            plan.background(), nodes, clients, time, recorder::nanosSinceStart);
    return plan.background().ballast().valueBytes().isPresent()
        ? Optional.of(new BallastLoad(context))
        : Optional.empty();
  }

  /**
   * Starts the ballast halfway through the load, unless it {@link #startsAtOnce}. Ballast provokes
   * snapshots, so the first half is left for testing catch-up from the log.
   */
  void start(BallastLoad load, LeaderRecorder leaders) {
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
        startsAtOnce() ? 0 : plan.loadDuration().toNanos() / 2, () -> load.start(announceBallast));
  }

  /**
   * Runs with a single node or a repeating fault script start ballast at once. So do 75% of the
   * runs of a store with slow failover, since such runs have time for only a few rounds of faults.
   */
  private boolean startsAtOnce() {
    long failoverNanos = cluster.takeover().toNanos();
    boolean hasSlowFailover = failoverNanos >= StoreView.SLOW_FAILOVER_NANOS;
    return cluster.nodes().size() == 1
        || plan.faults().script().filter(FaultScript::repeats).isPresent()
        || (hasSlowFailover && plan.background().seed().child("start").below(4) > 0);
  }
}
