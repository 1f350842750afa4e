package minos.run.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.StoreFailure;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Reasons;
import minos.run.Depth;

/** Combines the verdict on the clients' history with the verdict on the run itself. */
public final class RunVerdicts {
  /** The name of the check that covers the run itself, not its history. */
  public static final String RUN = "run";

  private RunVerdicts() {}

  /**
   * Combines the verdict on the history with that on the run itself: invalid if one of them is, and
   * valid only if both are. Without a violation, the reasons of the run come first, since they may
   * explain those of the history.
   */
  public static Verdict combine(Verdict ofHistory, Verdict ofRun) {
    if (ofRun.validity() == Validity.INVALID && ofHistory.validity() != Validity.INVALID) {
      return new Verdict(
          Validity.INVALID, ofRun.checker(), ofRun.reasons(), List.of(ofHistory, ofRun));
    }
    boolean isViolation = ofHistory.validity() == Validity.INVALID;
    Verdict first = isViolation ? ofHistory : ofRun;
    Verdict second = isViolation ? RunTrustCheck.withoutLoad(ofRun) : ofHistory;
    return new Verdict(
        ofHistory.validity().and(ofRun.validity()),
        ofHistory.checker(),
        Reasons.concat(first.reasons(), second.reasons()),
        List.of(ofHistory, isViolation ? second : ofRun));
  }

  /**
   * The check that has made a {@linkplain #combine combined} verdict invalid, such as {@code
   * availability}; empty if the history has, or nothing.
   */
  public static Optional<String> failedCheckOfRun(Verdict combined) {
    return firstInvalidPart(combined)
        .filter(part -> part.checker().equals(RUN))
        .flatMap(RunVerdicts::firstInvalidPart)
        .map(Verdict::checker);
  }

  private static Optional<Verdict> firstInvalidPart(Verdict verdict) {
    return verdict.parts().stream().filter(part -> part.validity() == Validity.INVALID).findFirst();
  }

  /** Adds a part to the verdict on the run itself. */
  public static Verdict and(Verdict ofRun, Verdict part) {
    return new Verdict(
        ofRun.validity().and(part.validity()),
        ofRun.checker(),
        Reasons.concat(part.reasons(), ofRun.reasons()),
        Stream.concat(ofRun.parts().stream(), Stream.of(part)).toList());
  }

  /**
   * Whether the nodes violated an invariant of their protocol or ended by themselves, which clients
   * may not have noticed.
   */
  public static boolean hasInternalViolation(Verdict ofRun) {
    return ofRun.validity() == Validity.INVALID
        && ofRun.parts().stream().noneMatch(RunVerdicts::isAboutClients);
  }

  /**
   * Whether the store broke a promise to its clients: too few successes, wrong data, or no
   * recovery.
   */
  private static boolean isAboutClients(Verdict part) {
    boolean isPromise =
        List.of(AvailabilityCheck.NAME, Depth.BALLAST, Depth.REPLICAS).contains(part.checker())
            || StoreFailure.in(part).equals(Optional.of(StoreFailure.DID_NOT_RECOVER));
    return isPromise && part.validity() == Validity.INVALID;
  }
}
