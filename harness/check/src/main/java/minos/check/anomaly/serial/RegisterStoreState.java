package minos.check.anomaly.serial;

import java.util.Arrays;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The register state of a store that runs transactions serially. The write order is unknown, so the
 * search chooses it, with one exception. If write A must precede a read of write B's value, then A
 * must precede B.
 *
 * <p>A step is one read or write of a transaction, and an event is a position in the history.
 * Versions are numbered across all keys. Each key's range holds the initial value, then the writes
 * in invocation order.
 */
final class RegisterStoreState implements SerialOrderSearch.StoreState {
  private final Transactions transactions;
  private final StepColumns steps;

  /**
   * For each step, the version that it read or wrote; {@link Values#NONE} for reads of own writes,
   * and for writes that the transaction overwrote.
   */
  private final int[] versionByStep;

  /** For each version, the transaction that wrote it; {@link Values#NONE} for initial ones. */
  private final int[] writerByVersion;

  /** For each key, its version after the transactions that the search has applied so far. */
  private final int[] currentVersions;

  /** For each applied version, the version that it overwrote; used for undo. */
  private final int[] previousVersions;

  /**
   * The steps not applied yet, in numbered lists. List v holds the reads of version v. After those
   * lists comes one list of writes for each key.
   */
  private final OpenSteps pendingSteps;

  /** The earliest and latest event at which each transaction can take effect. */
  private final int[] earliestEvent;

  private final int[] latestEvent;

  /** For each version, the earliest event at which its last reader can take effect. */
  private final int[] lastReadEvent;

  private int versionCount;

  /** Whether some read is impossible in every order. */
  private boolean hasImpossibleRead;

  RegisterStoreState(Transactions transactions) {
    this.transactions = transactions;
    steps = transactions.steps();
    int keyCount = transactions.keyCount();
    versionByStep = new int[steps.size()];
    Arrays.fill(versionByStep, Values.NONE);
    writerByVersion = new int[steps.size() + keyCount];
    currentVersions = new int[keyCount];
    int[] writeByValue = new int[transactions.values().size()];
    for (int key = 0; key < keyCount; key++) {
      numberVersions(key, writeByValue);
    }
    previousVersions = new int[versionCount];
    lastReadEvent = new int[versionCount];
    earliestEvent = new int[transactions.size()];
    latestEvent = new int[transactions.size()];
    narrowIntervals();
    pendingSteps = new OpenSteps(steps.size(), versionCount + keyCount);
    for (int step = 0; step < versionByStep.length; step++) {
      if (isRelevant(step)) {
        pendingSteps.add(
            steps.isRead(step) ? versionByStep[step] : writeListOf(steps.key(step)), step);
      }
    }
  }

  /** The number of the key's list of writes in {@link #pendingSteps}. */
  private int writeListOf(int key) {
    return versionCount + key;
  }

  /**
   * Numbers the versions of a register.
   *
   * @param writeByValue a scratch array for the step that writes each value
   */
  private void numberVersions(int key, int[] writeByValue) {
    Indices.Groups byKey = transactions.stepsByKey();
    int end = byKey.start(key + 1);
    int initialValue = transactions.initialValueId(key);
    int initialVersion = versionCount++;
    currentVersions[key] = initialVersion;
    writerByVersion[initialVersion] = Values.NONE;
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      if (!steps.isRead(step) && !steps.hasLaterOwnWrite(step)) {
        writeByValue[steps.value(step)] = step;
        writerByVersion[versionCount] = steps.transaction(step);
        versionByStep[step] = versionCount++;
      }
    }
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      if (steps.isRead(step) && steps.ownWritesBefore(step) == 0) {
        int value = steps.value(step);
        int write = writeByValue[value]; // may be unset, or left over from another key
        if (value == initialValue) {
          versionByStep[step] = initialVersion;
        } else if (steps.value(write) == value && steps.writes(write, key)) {
          versionByStep[step] = versionByStep[write];
        } else {
          hasImpossibleRead = true;
        }
      }
    }
  }

  /**
   * Narrows the interval of each transaction: a reader happened after the writers that it read
   * from.
   */
  private void narrowIntervals() {
    for (int transaction = 0; transaction < earliestEvent.length; transaction++) {
      earliestEvent[transaction] = transactions.invokedAt(transaction);
      latestEvent[transaction] = transactions.completedAt(transaction);
    }
    for (int step = 0; step < versionByStep.length; step++) {
      int writer = writerOfRead(step);
      if (writer != Values.NONE) {
        int reader = steps.transaction(step);
        earliestEvent[reader] = Math.max(earliestEvent[reader], earliestEvent[writer]);
      }
    }
    for (int step = versionByStep.length - 1; step >= 0; step--) {
      int writer = writerOfRead(step);
      if (writer != Values.NONE) {
        int reader = steps.transaction(step);
        latestEvent[writer] = Math.min(latestEvent[writer], latestEvent[reader]);
        lastReadEvent[versionByStep[step]] =
            Math.max(lastReadEvent[versionByStep[step]], earliestEvent[reader]);
      }
    }
  }

  private int writerOfRead(int step) {
    return steps.isRead(step) && versionByStep[step] != Values.NONE
        ? writerByVersion[versionByStep[step]]
        : Values.NONE;
  }

  /**
   * Whether a step constrains other transactions. A transaction constrains nothing if it is not
   * known to have committed and nobody read its writes.
   */
  private boolean isRelevant(int step) {
    return versionByStep[step] != Values.NONE
        && latestEvent[steps.transaction(step)] != RecordedTransaction.NEVER;
  }

  /**
   * Returns a transaction that must be applied first, or {@code READY}, or {@code IMPOSSIBLE}.
   *
   * @param now the event that the search has reached
   */
  @Override
  public int blocker(int transaction, int now) {
    if (hasImpossibleRead) {
      return IMPOSSIBLE;
    }
    int end = steps.endOfSteps(transaction);
    for (int step = steps.firstStep(transaction); step < end; step++) {
      if (versionByStep[step] != Values.NONE) {
        int blocker =
            steps.isRead(step) ? blockerOfRead(step) : blockerOfWrite(step, transaction, now);
        if (blocker != READY) {
          return blocker;
        }
      }
    }
    return READY;
  }

  /**
   * A version is overwritten only after all its reads. So if this read's version is not current, it
   * has not been written yet.
   */
  private int blockerOfRead(int step) {
    int version = versionByStep[step];
    if (currentVersions[steps.key(step)] == version) {
      return READY;
    }
    return writerByVersion[version] == Values.NONE ? IMPOSSIBLE : writerByVersion[version];
  }

  private int blockerOfWrite(int step, int transaction, int now) {
    int key = steps.key(step);
    // Wait for the other readers of the version that this write overwrites.
    for (int at = pendingSteps.first(currentVersions[key]);
        pendingSteps.isStep(at);
        at = pendingSteps.after(at)) {
      if (steps.transaction(at) != transaction) {
        return steps.transaction(at);
      }
    }
    // Wait for writers that would otherwise come between this write and its last read.
    int lastReadAt = lastReadEvent[versionByStep[step]];
    for (int at = pendingSteps.first(writeListOf(key));
        pendingSteps.isStep(at);
        at = pendingSteps.after(at)) {
      int otherWriter = steps.transaction(at);
      if (transactions.invokedAt(otherWriter) > now) {
        break;
      }
      if (otherWriter != transaction && latestEvent[otherWriter] < lastReadAt) {
        return otherWriter;
      }
    }
    return READY;
  }

  @Override
  public void apply(int transaction) {
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      if (isRelevant(step)) {
        pendingSteps.remove(step);
        if (!steps.isRead(step)) {
          previousVersions[versionByStep[step]] = currentVersions[steps.key(step)];
          currentVersions[steps.key(step)] = versionByStep[step];
        }
      }
    }
  }

  @Override
  public void undo(int transaction) {
    for (int step = steps.endOfSteps(transaction) - 1;
        step >= steps.firstStep(transaction);
        step--) {
      if (isRelevant(step)) {
        pendingSteps.restore(step);
        if (!steps.isRead(step)) {
          currentVersions[steps.key(step)] = previousVersions[versionByStep[step]];
        }
      }
    }
  }

  /**
   * Suppose that {@code transaction} T cannot overwrite the value of a writer W yet, because {@code
   * blocker} must read that value first. Returns W if T could precede W instead, and {@code
   * IMPOSSIBLE} otherwise.
   */
  @Override
  public int alternative(int transaction, int blocker) {
    int alternative = IMPOSSIBLE;
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      int version = versionByStep[step];
      if (version == Values.NONE) {
        continue;
      }
      if (steps.isRead(step)) {
        if (writerByVersion[version] == blocker) {
          return IMPOSSIBLE;
        }
        continue;
      }
      int currentVersion = currentVersions[steps.key(step)];
      for (int at = pendingSteps.first(currentVersion);
          pendingSteps.isStep(at);
          at = pendingSteps.after(at)) {
        if (steps.transaction(at) == blocker && alternative == IMPOSSIBLE) {
          int writer = writerByVersion[currentVersion];
          // If T preceded W, then T and all readers of T's value would have to precede W.
          int earliestAfterReaders = Math.max(earliestEvent[transaction], lastReadEvent[version]);
          boolean writerMustStayFirst =
              writer == Values.NONE || latestEvent[writer] < earliestAfterReaders;
          alternative = writerMustStayFirst ? IMPOSSIBLE : writer;
        }
      }
    }
    return alternative;
  }
}
