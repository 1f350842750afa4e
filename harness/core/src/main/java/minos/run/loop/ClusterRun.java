package minos.run.loop;

import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.Cluster;
import minos.fault.inject.ActiveFaultJournal;
import minos.history.Op;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.RunStatus;
import minos.run.RunnableTest;
import minos.run.trust.ClusterRecoveryCheck;
import minos.run.trust.RunFindings;
import minos.time.Time;

/**
 * Runs a test on a started cluster, and then checks the cluster. Every run takes this path, whether
 * it is stored or not.
 */
public final class ClusterRun {

  /** What is checked after the final reads. None of it is part of the history. */
  public enum FinalCheck {
    NONE,
    /** Servers answer other operations than reads, too: {@link FinalRequestCheck}. */
    REQUESTS,
    /** Like {@link #REQUESTS}, and the nodes settle. */
    REQUESTS_AND_SETTLING,
    /** The cluster recovers, also with a minority down: {@link ClusterRecoveryCheck}. */
    LIVENESS
  }

  private final RunPlan plan;
  private final Cluster cluster;
  private final Time time;
  private final Runner runner;
  private volatile boolean stopAsked;

  /**
   * Waits until the clients are ready, and starts the clock of the run.
   *
   * @param sink receives every line of the history in order, on the loop
   * @param journal receives every fault before it is injected
   * @param listener receives the status about once a second, on the loop
   */
  public ClusterRun(
      RunPlan plan,
      Cluster cluster,
      Time time,
      Consumer<Op> sink,
      ActiveFaultJournal journal,
      Consumer<RunStatus> listener) {
    this.plan = plan;
    this.cluster = cluster;
    this.time = time;
    this.runner = new Runner(plan, cluster, time, sink, journal, listener);
  }

  /** Performs the run on the calling thread, without a final check; see {@link Runner#run}. */
  public RunResult run() {
    return runner.run();
  }

  /**
   * Performs the run and a final check.
   *
   * @param test the one that the plan was made of
   */
  public RunFindings run(RunnableTest test, FinalCheck check) {
    RunResult result = run();
    long endNanos = time.nanos();
    // A check of liveness sends its own requests. Others before it would change what it finds.
    if (check == FinalCheck.REQUESTS || check == FinalCheck.REQUESTS_AND_SETTLING) {
      result =
          new FinalRequestCheck(cluster, time, plan, () -> stopAsked)
              .complete(result, runner.unusedLoad());
    }
    ClusterRecoveryCheck recovery =
        new ClusterRecoveryCheck(
            cluster, test.workload(), test.test().clients().options(test.test().seed()));
    Optional<String> unsettled =
        check == FinalCheck.REQUESTS_AND_SETTLING
                && !result.stopped()
                && cluster.sighting().isEmpty()
            ? recovery.unsettled(result)
            : Optional.empty();
    Optional<String> livenessFailure =
        check == FinalCheck.LIVENESS && !result.stopped()
            ? recovery.violation(result)
            : Optional.empty();
    return new RunFindings(result, endNanos, cluster.sighting(), unsettled, livenessFailure);
  }

  /** Whether a read of ballast has returned a wrong value so far. */
  public boolean hasWrongBallast() {
    return runner.hasWrongBallast();
  }

  /** Nanoseconds since the run began. */
  public long nanos() {
    return runner.nanos();
  }

  /** Ends the load and the final check soon; see {@link Runner#stop}. Thread-safe. */
  public void stop() {
    stopAsked = true;
    runner.stop();
  }
}
