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
 * Checks histories in which a value was written several times, so that it is unknown which write a
 * read saw. First the other reads are checked, then all ways to match such reads with writes, the
 * most likely first, up to a limit.
 */
record RepeatedValueHistoryChecker(Isolation isolation, BooleanSupplier isOver) {
  /** Limit on transactions to check, summed over all matches. */
  private static final int WORK_MAX = 20_000;

  /**
   * The maximum number of transactions to check while reads of repeated values are examined one by
   * one.
   */
  private static final int WORK_ALONE_MAX = 500_000;

  private static final int TRIES_MIN = 5;

  static IsolationResult check(
      Transactions transactions, Isolation isolation, BooleanSupplier isOver) {
    if (isolation.level() == Level.READ_UNCOMMITTED) {
      // what is more than asked for, but has far fewer ways to match
      Isolation stronger = new Isolation(Level.READ_COMMITTED, isolation.order());
      if (check(transactions, stronger, isOver) instanceof IsolationResult.Valid valid) {
        return valid;
      }
    }
    return new RepeatedValueHistoryChecker(isolation, isOver).check(transactions);
  }

  private IsolationResult check(Transactions transactions) {
    ReadToWriteAssignments matches = new ReadToWriteAssignments(transactions, isolation);
    if (matches.areCertain()) {
      return UniqueValueHistoryChecker.of(matches.current(), isolation, isOver);
    }
    IsolationResult rest =
        UniqueValueHistoryChecker.of(matches.withoutDoubtfulReads(), isolation, isOver);
    if (rest instanceof IsolationResult.Broken) {
      return rest;
    }
    IsolationResult all = tryAll(matches, transactions.size());
    if (!(all instanceof IsolationResult.Undecided)) {
      return all;
    }
    int work = 0;
    Iterator<Transactions> alone = matches.withOneDoubtfulRead().iterator();
    while (alone.hasNext() && work < WORK_ALONE_MAX && !isOver.getAsBoolean()) {
      Transactions one = alone.next();
      if (tryAll(new ReadToWriteAssignments(one, isolation), one.size())
          instanceof IsolationResult.Broken broken) {
        return broken;
      }
      work += one.size();
    }
    return all;
  }

  /** Tries, one after another, the ways to match reads with writes. */
  private IsolationResult tryAll(ReadToWriteAssignments matches, int size) {
    IsolationResult first = UniqueValueHistoryChecker.of(matches.current(), isolation, isOver);
    IsolationResult latest = first;
    for (int tries = 1; latest instanceof IsolationResult.Broken; tries++) {
      if (!matches.next()) {
        return likewise(first);
      }
      if (tries >= Math.max(TRIES_MIN, WORK_MAX / size) || isOver.getAsBoolean()) {
        return new IsolationResult.Undecided(matches.doubt());
      }
      latest = UniqueValueHistoryChecker.of(matches.current(), isolation, isOver);
    }
    return latest;
  }

  private static IsolationResult likewise(IsolationResult outcome) {
    if (!(outcome instanceof IsolationResult.Broken broken)) {
      return outcome;
    }
    String more =
        "; some values were written several times: if a read saw another of these writes, there is"
            + " another anomaly instead";
    List<FoundAnomaly> all =
        broken.anomalies().stream()
            .map(found -> found.withWords(Reason.of(found.words(), more)))
            .toList();
    return new IsolationResult.Broken(all);
  }
}
