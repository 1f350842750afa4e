package minos.check.anomaly.checker;

import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;

/**
 * Checks histories in which a value was written more than once, which makes reads of it ambiguous.
 * Checks the unambiguous reads first. Then tries a limited number of read-to-write assignments,
 * most likely first.
 */
record RepeatedValueHistoryChecker(Isolation isolation, BooleanSupplier isTimedOut) {
  /** The limit on checked transactions, summed over all assignments. */
  private static final int CHECKED_TRANSACTIONS_MAX = 20_000;

  /**
   * The limit on checked transactions in the last phase, which examines one ambiguous read at a
   * time.
   */
  private static final int SINGLE_READ_TRANSACTIONS_MAX = 500_000;

  private static final int TRIED_ASSIGNMENTS_MIN = 5;

  /** A longer history gets too few tries to spend some on finding the choice that was wrong. */
  private static final int BISECTED_TRANSACTIONS_MAX = 200;

  static IsolationResult check(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    if (isolation.level() == Level.READ_UNCOMMITTED) {
      // Try read committed first: it implies read uncommitted and has far fewer assignments.
      Isolation stronger = new Isolation(Level.READ_COMMITTED, isolation.order());
      if (check(transactions, stronger, isTimedOut) instanceof IsolationResult.Valid valid) {
        return valid;
      }
    }
    return new RepeatedValueHistoryChecker(isolation, isTimedOut).check(transactions);
  }

  private IsolationResult check(Transactions transactions) {
    ReadToWriteAssignments assignments = new ReadToWriteAssignments(transactions, isolation);
    if (assignments.isUnique()) {
      return UniqueValueHistoryChecker.check(
          assignments.withCurrentAssignment(), isolation, isTimedOut);
    }
    IsolationResult unambiguousResult =
        UniqueValueHistoryChecker.check(assignments.withChoicesOf(0), isolation, isTimedOut);
    if (unambiguousResult instanceof IsolationResult.Violated) {
      return unambiguousResult;
    }
    IsolationResult fullResult = tryAssignments(assignments, transactions.size());
    if (!(fullResult instanceof IsolationResult.Undecided)) {
      return fullResult;
    }
    // Undecided so far. A single ambiguous read may still be wrong under all its assignments.
    int checkedTransactions = 0;
    Iterator<Transactions> singleReadVariants = assignments.withOneAmbiguousRead().iterator();
    while (singleReadVariants.hasNext()
        && checkedTransactions < SINGLE_READ_TRANSACTIONS_MAX
        && !isTimedOut.getAsBoolean()) {
      Transactions variant = singleReadVariants.next();
      IsolationResult variantResult =
          tryAssignments(new ReadToWriteAssignments(variant, isolation), variant.size());
      if (variantResult instanceof IsolationResult.Violated violated) {
        return violated;
      }
      checkedTransactions += variant.size();
    }
    return fullResult;
  }

  /** Tries each assignment of reads to writes in turn. */
  private IsolationResult tryAssignments(ReadToWriteAssignments assignments, int transactionCount) {
    IsolationResult firstResult =
        UniqueValueHistoryChecker.check(assignments.withCurrentAssignment(), isolation, isTimedOut);
    IsolationResult latestResult = firstResult;
    // The history is invalid only if every assignment shows a violation.
    for (int tries = 1; latestResult instanceof IsolationResult.Violated; tries++) {
      // If the first few choices contradict each other, the later ones need not be varied.
      int harmless = 0;
      int wrong = assignments.slotCount();
      while (wrong - harmless > 1 && transactionCount <= BISECTED_TRANSACTIONS_MAX) {
        int middle = (harmless + wrong) / 2;
        tries++;
        if (UniqueValueHistoryChecker.check(
                assignments.withChoicesOf(middle), isolation, isTimedOut)
            instanceof IsolationResult.Violated) {
          wrong = middle;
        } else {
          harmless = middle;
        }
      }
      if (!assignments.advanceWithin(wrong)) {
        return withAmbiguityNote(firstResult);
      }
      if (tries >= Math.max(TRIED_ASSIGNMENTS_MIN, CHECKED_TRANSACTIONS_MAX / transactionCount)
          || isTimedOut.getAsBoolean()) {
        return new IsolationResult.Undecided(assignments.ambiguityReason());
      }
      latestResult =
          UniqueValueHistoryChecker.check(
              assignments.withCurrentAssignment(), isolation, isTimedOut);
    }
    return latestResult;
  }

  private static IsolationResult withAmbiguityNote(IsolationResult result) {
    if (!(result instanceof IsolationResult.Violated violated)) {
      return result;
    }
    String note =
        "; some values were written several times: if a read saw another of these writes, there is"
            + " another anomaly instead";
    List<FoundAnomaly> annotated =
        violated.anomalies().stream()
            .map(found -> found.withDescription(Reason.of(found.description(), note)))
            .toList();
    return new IsolationResult.Violated(annotated);
  }
}
