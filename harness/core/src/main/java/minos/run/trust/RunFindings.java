package minos.run.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.StoreFailure;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Sighting;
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
public record RunFindings(
    RunResult result,
    long endNanos,
    Optional<Sighting> brokenInvariant,
    Optional<String> unsettled,
    Optional<String> livenessFailure,
    Optional<Double> requiredAvailability) {

  private static final String INVARIANTS = "invariants";
  private static final String LIVENESS = "liveness";

  /**
   * The verdict on the run itself.
   *
   * @param checksNodes whether failures that clients may not notice make it invalid: a broken
   *     invariant, a failure of liveness, or a node that ended by itself
   */
  public Verdict verdict(boolean checksNodes) {
    Verdict trust = seenByClients();
    List<Verdict> failures = failures();
    if (!checksNodes || (failures.isEmpty() && result.servers().deaths().isEmpty())) {
      return trust;
    }
    List<Verdict> parts = trust.parts().stream().map(RunFindings::crashAsInvalid).toList();
    return RunTrustCheck.withFailures(
        failures, new Verdict(trust.validity(), trust.checker(), trust.reasons(), parts));
  }

  /** Invalid if the store broke a promise to its clients, such as that of recovery. */
  private Verdict seenByClients() {
    Verdict trust = RunTrustCheck.of(result);
    return requiredAvailability
        .map(required -> AvailabilityCheck.of(result.total(), required))
        .filter(availability -> availability.validity() == Validity.INVALID)
        .map(tooFew -> RunTrustCheck.withFailures(List.of(tooFew), trust))
        .orElse(trust);
  }

  private List<Verdict> failures() {
    Optional<Verdict> ofInvariants =
        brokenInvariant
            .map(Sighting::sentence)
            .or(() -> unsettled)
            .map(why -> Verdict.invalid(INVARIANTS, why));
    Optional<Verdict> ofLiveness =
        livenessFailure.map(
            why -> Verdict.invalid(LIVENESS, "The nodes did not recover: " + why + "."));
    return Stream.concat(ofInvariants.stream(), ofLiveness.stream()).toList();
  }

  /** Makes a part of the verdict invalid if it reports that a server failed. */
  private static Verdict crashAsInvalid(Verdict part) {
    return StoreFailure.in(part)
        .filter(failure -> failure == StoreFailure.SERVER_FAILED)
        .map(failure -> failure.verdict(Validity.INVALID, part.checker(), part.reasons()))
        .orElse(part);
  }
}
