package minos.workload.visibility;

import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.run.Workload;

/** Chooses the form of a check that fits what a store promises. */
final class RealTimeChecks {
  private RealTimeChecks() {}

  static Checker named(String name, Workload.Options options) {
    return AggregateChecks.named(
            options.isolation().order() == Isolation.Order.REALTIME ? name + ":linearizable" : name)
        .orElseThrow();
  }
}
