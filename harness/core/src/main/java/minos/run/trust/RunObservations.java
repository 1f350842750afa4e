package minos.run.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Sighting;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.run.RunResult;

/**
 * What a run has shown about the store, apart from its history. Stored runs, hunts and shrinking
 * all use this to decide whether the store failed.
 *
 * @param endNanos when the final reads ended, on the event loop's clock
 * @param violatedInvariant the first invariant that the nodes violated, if invariants were checked
 * @param settlingFailure a sentence on why the nodes did not settle after healing, for example
 *     because one still lags; used if only settling was checked
 * @param livenessFailure the result of {@link ClusterRecoveryCheck#checkLiveness}, if liveness was
 *     checked
 * @param requiredAvailability the share of operations that must succeed
 */
public record RunObservations(
    RunResult result,
    long endNanos,
    Optional<Sighting> violatedInvariant,
    Optional<String> settlingFailure,
    Optional<String> livenessFailure,
    Optional<Double> requiredAvailability) {

  /**
   * Returns the outcome of the run without the check of its history.
   *
   * @param checksNodes whether failures that clients may not notice make the run invalid: a
   *     violated invariant, a liveness failure, or a node that exited by itself
   */
  public Outcome outcome(boolean checksNodes) {
    Outcome outcome = RunTrustCheck.check(result);
    if (requiredAvailability.isPresent()) {
      outcome =
          outcome.withCheckResult(
              RunCheck.AVAILABILITY,
              AvailabilityCheck.check(result.totalCounts(), requiredAvailability.get()));
    }
    return checksNodes
        ? outcome
            .mapFindings(RunCheck.NODES, Finding::asViolation)
            .withFindings(invariantAndLivenessFindings())
        : outcome;
  }

  private List<Finding> invariantAndLivenessFindings() {
    Optional<Finding> invariantFinding =
        violatedInvariant
            .map(RunObservations::finding)
            .or(() ->
                settlingFailure.map(
                    why -> Finding.of(RunCheck.INVARIANTS, /* isViolation= */ true, List.of(why))));
    Optional<Finding> livenessFinding =
        livenessFailure.map(why ->
            Finding.of(
                RunCheck.LIVENESS,
                /* isViolation= */ true,
                List.of("The nodes did not recover: " + why + ".")));
    return Stream.concat(invariantFinding.stream(), livenessFinding.stream()).toList();
  }

  private static Finding finding(Sighting violation) {
    return Finding.of(RunCheck.INVARIANTS, /* isViolation= */ true, List.of(violation.sentence()))
        .with(
            new ErrorReport(
                Signature.of(violation.property(), /* frames= */ List.of()), /* text= */ ""));
  }
}
