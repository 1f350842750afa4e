package minos.run.loop;

import java.util.List;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.fault.schedule.FaultScript;
import minos.run.RunPlan;
import minos.run.SideClient;
import minos.run.ballast.BallastLoad;
import minos.time.Time;

/** Decides when ballast begins, and passes it the events of the store. */
record BallastStarter(RunPlan plan, Cluster cluster, Time time, HistoryRecorder recorder) {
  /** Empty if the run has no ballast. */
  Optional<BallastLoad> create(SideClient.Source clients) {
    List<String> nodes = cluster.roles().clientNodes();
    var setting = new BallastLoad.Setting(plan.deep(), nodes, clients, time, recorder::nanos);
    return plan.deep().ballast().valueBytes().isPresent()
        ? Optional.of(new BallastLoad(setting))
        : Optional.empty();
  }

  /**
   * In a cluster, ballast flows in the second half of the load. Before, nodes that fall behind
   * catch up from the log and not by a snapshot, and that has bugs of its own. A scenario that
   * repeats has it all the time, or not at all.
   */
  void start(BallastLoad load, LeaderRecorder leaders) {
    StoreEvents events = recorder.observer().events();
    events.listen(event -> {
      if (event == StoreEvent.Kind.LEADER) {
        leaders.last().ifPresent(load::elected);
      } else if (event == StoreEvent.Kind.HEAL || event == StoreEvent.Kind.RESTART) {
        load.healed();
      }
    });
    Runnable flows =
        () -> events.add(new StoreEvent(StoreEvent.Kind.BALLAST, ""), recorder.nanos());
    time.after(
        cluster.nodes().size() == 1
                || plan.faults().script().filter(FaultScript::repeats).isPresent()
            ? 0
            : plan.time().toNanos() / 2,
        () -> load.start(flows));
  }
}
