package minos.run.loop;

import java.util.Optional;
import minos.cluster.Cluster;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.trust.ClusterRecoveryCheck;
import minos.run.trust.RunObservations;

/** What is checked after the final reads. None of it is part of the history. */
public enum FinalCheck {
  NONE,
  /** Servers answer other operations than reads, too: {@link FinalRequestCheck}. */
  REQUESTS,
  /** Like {@link #REQUESTS}, and the nodes settle. */
  REQUESTS_AND_SETTLING,
  /** The cluster recovers, also with a minority down: {@link ClusterRecoveryCheck}. */
  LIVENESS;

  /** A check of liveness sends its own requests. Others before it would change what it finds. */
  boolean sendsRequests() {
    return this == REQUESTS || this == REQUESTS_AND_SETTLING;
  }

  /** Checks the nodes, unless the run was stopped. */
  RunObservations findings(RunnableTest test, Cluster cluster, RunResult result, long endNanos) {
    ClusterRecoveryCheck recovery =
        new ClusterRecoveryCheck(
            cluster, test.workload(), test.test().clients().options(test.test().seed()));
    Optional<String> unsettled =
        this == REQUESTS_AND_SETTLING && !result.stopped() && cluster.sighting().isEmpty()
            ? recovery.unsettled(result)
            : Optional.empty();
    Optional<String> livenessFailure =
        this == LIVENESS && !result.stopped() ? recovery.violation(result) : Optional.empty();
    return new RunObservations(
        result,
        endNanos,
        cluster.sighting(),
        unsettled,
        livenessFailure,
        test.test().clients().settings().availability());
  }
}
