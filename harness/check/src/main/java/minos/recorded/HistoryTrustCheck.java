package minos.recorded;

import java.util.List;
import minos.check.SuccessRate;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.history.read.event.MissingEventCounts;

/**
 * Makes the verdict on a recorded history unknown if hardly any operation succeeded, or if lines
 * that the parser skipped may change the verdict.
 */
public final class HistoryTrustCheck {
  private static final String CHECKER_NAME = "recording";

  private HistoryTrustCheck() {}

  /**
   * Returns the verdict, or unknown if hardly any operation succeeded. An invalid history stays
   * invalid.
   */
  public static Verdict checkSuccessRate(Verdict verdict, SuccessRate successes) {
    return verdict.validity() == Validity.INVALID
        ? verdict
        : successes
            .lowSuccessReason()
            .map(why -> withDoubt(verdict, Reason.of(why)))
            .orElse(verdict);
  }

  /**
   * Returns the verdict, or unknown if the skipped lines may change it.
   *
   * @param needsCompletions whether a missing completion can make the checker report a violation
   */
  public static Verdict checkSkippedLines(
      MissingEventCounts missingEvents, Verdict verdict, boolean needsCompletions) {
    boolean isInvalid = verdict.validity() == Validity.INVALID;
    // If the checker needs completions, any missing event that can hide a violation can also cause
    // a false one. So mayHideViolation decides for its invalid verdicts, too.
    boolean isInvalidRegardlessOfCompletions = isInvalid && !needsCompletions;
    boolean verdictMayChange =
        isInvalidRegardlessOfCompletions
            ? missingEvents.mayCauseFalseAlarm()
            : missingEvents.mayHideViolation();
    if (!verdictMayChange) {
      return verdict;
    }
    String why =
        isInvalid
            ? "Skipped lines may have caused this violation (%s). Fix them and check again."
            : "Skipped lines may hide a violation (%s). Fix them and check again.";
    return withDoubt(verdict, Reason.format(why, missingEvents.describe()));
  }

  /** Turns a valid verdict into unknown if the store did not answer every transaction step. */
  static Verdict checkTransactionSteps(Verdict verdict, TransactionSteps steps) {
    return verdict.validity() != Validity.VALID
        ? verdict
        : steps
            .describeFirstIncompleteTransaction()
            .map(why -> withDoubt(verdict, why))
            .orElse(verdict);
  }

  /** Turns a valid verdict into unknown if the reader had doubts. */
  static Verdict checkDoubts(Verdict verdict, List<String> doubts) {
    return verdict.validity() != Validity.VALID || doubts.isEmpty()
        ? verdict
        : withDoubt(verdict, Reason.of(String.join(" ", doubts)));
  }

  private static Verdict withDoubt(Verdict verdict, Reason why) {
    Verdict doubt = Verdicts.unknown(CHECKER_NAME, why);
    // A violation is reported before the doubt; any other reasons after it.
    List<String> reasons =
        verdict.validity() == Validity.INVALID
            ? Reasons.concat(verdict.reasons(), doubt.reasons())
            : Reasons.concat(doubt.reasons(), verdict.reasons());
    return new Verdict(Validity.UNKNOWN, verdict.checker(), reasons, List.of(verdict, doubt));
  }
}
