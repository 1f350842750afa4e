package minos.check.anomaly.serial;

import java.util.Arrays;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The registers of a store that runs transactions serially. The order of the writes to a register
 * is unknown. Write A precedes write B if A must happen before the last read of B's value begins;
 * otherwise the search may choose. All versions of all registers are numbered: for each key first
 * the initial value, then the writes in order of invocation.
 */
final class RegisterStoreState implements SerialOrderSearch.StoreState {
  private final Transactions transactions;
  private final StepColumns steps;

  /**
   * For each step, the version that it read or wrote; {@link Values#NONE} for reads of own writes,
   * and for writes that the transaction overwrote.
   */
  private final int[] versions;

  /** For each version, the transaction that wrote it; {@link Values#NONE} for initial ones. */
  private final int[] writers;

  /** For each key, its version after the transactions that are already placed. */
  private final int[] current;

  /** For each version that is or was current, the one before it. */
  private final int[] overwritten;

  /**
   * The unplaced steps: a list of reads for each version, followed by a list of writes for each
   * key.
   */
  private final OpenSteps unplaced;

  /** For each transaction, the events between which it must have happened. */
  private final int[] earliest;

  private final int[] latest;

  /** For each version, the event after which its last reader must have happened. */
  private final int[] lastRead;

  private int versionCount;

  /** Whether some read fits no order at all. */
  private boolean isImpossible;

  RegisterStoreState(Transactions transactions) {
    this.transactions = transactions;
    steps = transactions.steps();
    int keys = transactions.keys();
    versions = new int[steps.size()];
    Arrays.fill(versions, Values.NONE);
    writers = new int[steps.size() + keys];
    current = new int[keys];
    int[] writes = new int[transactions.values().size()];
    for (int key = 0; key < keys; key++) {
      numberVersions(key, writes);
    }
    overwritten = new int[versionCount];
    lastRead = new int[versionCount];
    earliest = new int[transactions.size()];
    latest = new int[transactions.size()];
    narrowIntervals();
    unplaced = new OpenSteps(steps.size(), versionCount + keys);
    for (int step = 0; step < versions.length; step++) {
      if (isRelevant(step)) {
        unplaced.add(steps.reads(step) ? versions[step] : versionCount + steps.key(step), step);
      }
    }
  }

  /**
   * Numbers the versions of a register.
   *
   * @param writes a scratch array for the step that writes each value
   */
  private void numberVersions(int key, int[] writes) {
    Indices.Groups byKey = transactions.byKey();
    int end = byKey.start(key + 1);
    int initialValue = transactions.initial(key);
    int initial = versionCount++;
    current[key] = initial;
    writers[initial] = Values.NONE;
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      if (!steps.reads(step) && !steps.isWrittenAgain(step)) {
        writes[steps.value(step)] = step;
        writers[versionCount] = steps.transaction(step);
        versions[step] = versionCount++;
      }
    }
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      if (steps.reads(step) && steps.writesBefore(step) == 0) {
        int value = steps.value(step);
        int write = writes[value];
        if (value == initialValue) {
          versions[step] = initial;
        } else if (steps.value(write) == value && steps.writes(write, key)) {
          versions[step] = versions[write];
        } else {
          isImpossible = true;
        }
      }
    }
  }

  /**
   * Narrows the interval of each transaction: a reader happened after the writers that it read
   * from.
   */
  private void narrowIntervals() {
    for (int number = 0; number < earliest.length; number++) {
      earliest[number] = transactions.invoked(number);
      latest[number] = transactions.completed(number);
    }
    for (int step = 0; step < versions.length; step++) {
      int writer = writerOfRead(step);
      if (writer != Values.NONE) {
        int reader = steps.transaction(step);
        earliest[reader] = Math.max(earliest[reader], earliest[writer]);
      }
    }
    for (int step = versions.length - 1; step >= 0; step--) {
      int writer = writerOfRead(step);
      if (writer != Values.NONE) {
        int reader = steps.transaction(step);
        latest[writer] = Math.min(latest[writer], latest[reader]);
        lastRead[versions[step]] = Math.max(lastRead[versions[step]], earliest[reader]);
      }
    }
  }

  private int writerOfRead(int step) {
    return steps.reads(step) && versions[step] != Values.NONE
        ? writers[versions[step]]
        : Values.NONE;
  }

  /**
   * Whether a step constrains other transactions; false if its transaction probably never happened.
   */
  private boolean isRelevant(int step) {
    return versions[step] != Values.NONE
        && latest[steps.transaction(step)] != RecordedTransaction.NEVER;
  }

  @Override
  public int blocker(int transaction, int now) {
    if (isImpossible) {
      return IMPOSSIBLE;
    }
    int end = steps.start(transaction + 1);
    for (int step = steps.start(transaction); step < end; step++) {
      if (versions[step] != Values.NONE) {
        int blocker =
            steps.reads(step) ? blockerOfRead(step) : blockerOfWrite(step, transaction, now);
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
    int version = versions[step];
    boolean isCurrent = current[steps.key(step)] == version;
    return isCurrent ? READY : writers[version] == Values.NONE ? IMPOSSIBLE : writers[version];
  }

  private int blockerOfWrite(int step, int transaction, int now) {
    int key = steps.key(step);
    for (int at = unplaced.first(current[key]); unplaced.isStep(at); at = unplaced.after(at)) {
      if (steps.transaction(at) != transaction) {
        return steps.transaction(at);
      }
    }
    // Wait for writers that would otherwise come between this write and its last read.
    int end = lastRead[versions[step]];
    for (int at = unplaced.first(versionCount + key);
        unplaced.isStep(at);
        at = unplaced.after(at)) {
      int other = steps.transaction(at);
      if (transactions.invoked(other) > now) {
        break;
      }
      if (other != transaction && latest[other] < end) {
        return other;
      }
    }
    return READY;
  }

  @Override
  public void apply(int transaction) {
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      if (isRelevant(step)) {
        unplaced.remove(step);
        if (!steps.reads(step)) {
          overwritten[versions[step]] = current[steps.key(step)];
          current[steps.key(step)] = versions[step];
        }
      }
    }
  }

  @Override
  public void undo(int transaction) {
    for (int step = steps.start(transaction + 1) - 1; step >= steps.start(transaction); step--) {
      if (isRelevant(step)) {
        unplaced.restore(step);
        if (!steps.reads(step)) {
          current[steps.key(step)] = overwritten[versions[step]];
        }
      }
    }
  }

  /**
   * If the blocker reads a version that the transaction overwrites, the writer of that version
   * could be placed after the transaction instead.
   */
  @Override
  public int alternative(int transaction, int blocker) {
    int alternative = IMPOSSIBLE;
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      int version = versions[step];
      if (version == Values.NONE) {
        continue;
      }
      if (steps.reads(step)) {
        if (writers[version] == blocker) {
          return IMPOSSIBLE;
        }
        continue;
      }
      int currentVersion = current[steps.key(step)];
      for (int at = unplaced.first(currentVersion); unplaced.isStep(at); at = unplaced.after(at)) {
        if (steps.transaction(at) == blocker && alternative == IMPOSSIBLE) {
          int writer = writers[currentVersion];
          boolean isForced =
              writer == Values.NONE
                  || latest[writer] < Math.max(earliest[transaction], lastRead[version]);
          alternative = isForced ? IMPOSSIBLE : writer;
        }
      }
    }
    return alternative;
  }
}
