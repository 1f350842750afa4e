package minos.run;

import java.util.Optional;
import minos.check.anomaly.Isolation;

/**
 * What clients do during a run: workload, concurrency and rate.
 *
 * @param concurrency number of clients
 * @param rate operations per second over all clients; 0 for as fast as possible
 * @param keyCount number of objects
 * @param ops exact operations to replay; empty if the workload generates them
 * @param isolation the isolation level that transactions are checked for
 * @param settings the workload's settings
 */
public record ClientPlan(
    String workload,
    int concurrency,
    double rate,
    int keyCount,
    Optional<OpScript> ops,
    Isolation isolation,
    WorkloadSettings settings) {

  public ClientPlan {
    if (ops.map(OpScript::clientCount).orElse(0) > concurrency) {
      throw new IllegalArgumentException(
          "%d clients cannot replay the operations of %d clients"
              .formatted(concurrency, ops.get().clientCount()));
    }
  }

  /**
   * Creates a plan in which the workload generates the operations, and whose transactions are
   * strictly serializable.
   */
  public ClientPlan(String workload, int concurrency, double rate, int keyCount) {
    this(
        workload,
        concurrency,
        rate,
        keyCount,
        Optional.empty(),
        Isolation.STRICT_SERIALIZABLE,
        WorkloadSettings.NONE);
  }

  public ClientPlan with(WorkloadSettings newSettings) {
    return new ClientPlan(workload, concurrency, rate, keyCount, ops, isolation, newSettings);
  }

  /** A copy with another workload, and without operations to replay. */
  public ClientPlan withWorkload(String newWorkload) {
    return new ClientPlan(
        newWorkload, concurrency, rate, keyCount, Optional.empty(), isolation, settings);
  }

  /** A copy in which clients replay these operations. */
  public ClientPlan withOps(OpScript script) {
    return new ClientPlan(
        workload, concurrency, rate, keyCount, Optional.of(script), isolation, settings);
  }

  /**
   * A copy that replays its operations more slowly by this factor; unchanged if it replays none.
   */
  public ClientPlan slowedBy(int factor) {
    return ops.map(script -> withOps(script.slowedBy(factor))).orElse(this);
  }

  /** A copy whose transactions are checked for another isolation level. */
  public ClientPlan withIsolation(Isolation newIsolation) {
    return new ClientPlan(workload, concurrency, rate, keyCount, ops, newIsolation, settings);
  }

  /**
   * The options of the workload.
   *
   * @param seed the workload's random seed
   */
  public Workload.Options workloadOptions(long seed) {
    return new Workload.Options(keyCount, concurrency, seed, isolation, settings);
  }
}
