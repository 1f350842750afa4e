package minos.run.loop;

import java.util.List;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.StoreView;
import minos.run.RunPlan;
import minos.run.SideClient;
import minos.run.ballast.BallastLoad;
import minos.time.Time;

/** Decides when ballast begins, and passes it the events of the store. */
record BallastStarter(RunPlan plan, Cluster cluster, Time time, HistoryRecorder recorder) {
  /** Creates the ballast load; empty if the run has no ballast. */
  Optional<BallastLoad> create(SideClient.Source clients) {
    List<String> nodes = cluster.roles().clientNodes();
    var context =
        new BallastLoad.LoadContext(plan.background(), nodes, clients, time, recorder::nanos);
    return plan.background().ballast().valueBytes().isPresent()
        ? Optional.of(new BallastLoad(context))
        : Optional.empty();
  }

  /**
   * With several nodes, ballast runs only in the second half of the load, so that the first half
   * tests catch-up from the log rather than from a snapshot.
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
    Runnable onFirstChange =
        () -> events.add(new StoreEvent(StoreEvent.Kind.BALLAST, ""), recorder.nanos());
    time.after(
        startsAtOnce() ? 0 : plan.loadDuration().toNanos() / 2, () -> load.start(onFirstChange));
  }

  /**
   * A repeating scenario never starts ballast midway. A slow store has few rounds per run, so 75%
   * of its runs also start it at once.
   */
  private boolean startsAtOnce() {
    boolean isSlow = cluster.takeover().toNanos() >= StoreView.SLOW_TAKEOVER_NANOS;
    return cluster.nodes().size() == 1
        || plan.faults().script().filter(FaultScript::repeats).isPresent()
        || (isSlow && plan.background().seed().child("start").below(4) > 0);
  }
}
