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
 * all decide from this whether the store failed.
 *
 * @param endNanos when the final reads ended, by the clock of the event loop
 * @param brokenInvariant the first invariant that the nodes broke, if they were watched
 * @param unsettled a sentence on why the nodes did not settle, if only that was checked
 * @param livenessFailure see {@link ClusterRecoveryCheck#violation}, if that was checked
 * @param requiredAvailability the share of operations that must succeed
 */
public record RunObservations(
    RunResult result,
    long endNanos,
    Optional<Sighting> brokenInvariant,
    Optional<String> unsettled,
    Optional<String> livenessFailure,
    Optional<Double> requiredAvailability) {

  /**
   * The outcome of the run itself.
   *
   * @param checksNodes whether failures that clients may not notice make it invalid: a broken
   *     invariant, a failure of liveness, or a node that ended by itself
   */
  public Outcome outcome(boolean checksNodes) {
    Outcome outcome = RunTrustCheck.of(result);
    if (requiredAvailability.isPresent()) {
      outcome =
          outcome.with(
              RunCheck.AVAILABILITY,
              AvailabilityCheck.of(result.total(), requiredAvailability.get()));
    }
    return checksNodes
        ? outcome.map(RunCheck.NODES, Finding::asViolation).withFindings(internalFindings())
        : outcome;
  }

  private List<Finding> internalFindings() {
    Optional<Finding> ofInvariants =
        brokenInvariant
            .map(RunObservations::finding)
            .or(() -> unsettled.map(why -> Finding.of(RunCheck.INVARIANTS, true, List.of(why))));
    Optional<Finding> ofLiveness =
        livenessFailure.map(why ->
            Finding.of(
                RunCheck.LIVENESS, true, List.of("The nodes did not recover: " + why + ".")));
    return Stream.concat(ofInvariants.stream(), ofLiveness.stream()).toList();
  }

  private static Finding finding(Sighting broken) {
    return Finding.of(RunCheck.INVARIANTS, true, List.of(broken.sentence()))
        .with(new ErrorReport(Signature.of(broken.property(), List.of()), ""));
  }
}
