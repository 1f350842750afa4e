package minos.check.anomaly.checker;

import java.util.List;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;

/** The result of checking a history against one isolation level. */
public sealed interface IsolationResult {

  /** Checks the transactions of one database. At least one transaction must read. */
  static IsolationResult check(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    return transactions.hasRepeatedValues()
        ? RepeatedValueHistoryChecker.check(transactions, isolation, isTimedOut)
        : UniqueValueHistoryChecker.check(transactions, isolation, isTimedOut);
  }

  /** There is a commit order in which every transaction satisfies the level. */
  record Valid() implements IsolationResult {}

  /**
   * The history violates the level.
   *
   * @param anomalies the worst first; at least one
   */
  record Violated(List<FoundAnomaly> anomalies) implements IsolationResult {}

  /**
   * The check could not decide.
   *
   * @param reason a whole sentence
   */
  record Undecided(Reason reason) implements IsolationResult {
    Undecided(String reason) {
      this(Reason.of(reason));
    }
  }
}
