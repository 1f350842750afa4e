package minos.run.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Sighting;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;

/** Makes findings of what only a look inside the nodes shows. */
public final class InnerFindings {
  private InnerFindings() {}

  /**
   * Returns at most one finding about invariants, and one about liveness.
   *
   * @param invariant the first invariant that the nodes violated
   * @param settlingFailure a sentence on why the nodes did not settle after healing
   * @param livenessFailure the result of {@link ClusterRecoveryCheck#checkLiveness}
   */
  public static List<Finding> of(
      Optional<Sighting> invariant,
      Optional<String> settlingFailure,
      Optional<String> livenessFailure) {
    return Stream.of(
            invariant
                .map(InnerFindings::of)
                .or(() -> settlingFailure.map(why -> violation(RunCheck.INVARIANTS, why))),
            livenessFailure.map(
                why -> violation(RunCheck.LIVENESS, "The nodes did not recover: " + why + ".")))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Finding of(Sighting invariant) {
    return violation(RunCheck.INVARIANTS, invariant.sentence())
        .with(
            new ErrorReport(
                Signature.of(invariant.property(), /* frames= */ List.of()), /* text= */ ""));
  }

  private static Finding violation(RunCheck check, String sentence) {
    return Finding.of(check, /* isViolation= */ true, List.of(sentence));
  }
}
