package minos.run.loop;

import java.util.Optional;
import minos.cluster.Cluster;
import minos.fault.schedule.StoreView;

/**
 * Tells the supervisor of the leader when its calls are routine: from an acknowledged change until
 * the next fault begins or ends. See {@link SystemCalls#setSteady}.
 */
final class SteadyLeader {
  private final Cluster cluster;
  private String steadyNode = "";
  private long faultNanos;

  SteadyLeader(Cluster cluster) {
    this.cluster = cluster;
  }

  void onFault(long nanos) {
    faultNanos = nanos;
    select("");
  }

  /** A store that names no leader counts the node that has acknowledged the change. */
  void onChange(StoreView.Seen change, Optional<String> leader) {
    if (change.beganNanos() > faultNanos) {
      select(leader.orElse(change.node()));
    }
  }

  private void select(String name) {
    if (!name.equals(steadyNode)) {
      steadyNode = name;
      cluster
          .nodes()
          .forEach(node ->
              node.systemCalls().ifPresent(calls -> calls.setSteady(node.name().equals(name))));
    }
  }
}
