package minos.check.anomaly.checker;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * Finds the source of each read: the transaction that wrote the value. A step is one read, write or
 * append of a transaction; steps, keys and values are numbered. Each value must be written to its
 * key only once.
 */
final class ReadSources {
  /** The source of a read of the initial value or an empty list. */
  static final int INITIAL = -1;

  /**
   * No source. Only a transaction's first external read of each key has a source. A read is
   * external if it shows what other transactions wrote.
   */
  static final int NO_SOURCE = -2;

  private static final int NO_STEP = -2;
  private static final int NO_TRANSACTION = -2;

  /** The {@link #version} of an append that nobody read. */
  static final int UNREAD = Integer.MAX_VALUE;

  private final Transactions transactions;
  private final StepColumns steps;
  private final int[] sources;

  /** The appends that were read, grouped by key, in the order of each key's longest read. */
  private final int[] appends;

  /** For each key, its start index in {@link #appends}. */
  private final int[] keyStarts;

  /** An index into {@link #appends} for each step; see {@link #version}. */
  private final int[] versions;

  /** The transactions that committed, or whose writes were read. */
  private final BitSet tookEffect = new BitSet();

  /** For each value, the step that wrote it to the current key. Stale if no step did. */
  private final int[] writeByValue;

  private boolean isWellFormed = true;

  ReadSources(Transactions transactions) {
    this.transactions = transactions;
    steps = transactions.steps();
    sources = new int[steps.size()];
    appends = new int[transactions.hasListValues() ? steps.size() : 0];
    versions = new int[appends.length];
    keyStarts = new int[transactions.keyCount() + 1];
    writeByValue = new int[transactions.values().size()];
    Arrays.fill(sources, NO_SOURCE);
    Arrays.fill(versions, UNREAD);
    IntStream.range(0, transactions.size())
        .filter(transactions::isCommitted)
        .forEach(tookEffect::set);
    int[] listLengths = transactions.hasListValues() ? transactions.values().lengths() : new int[0];
    for (int key = 0; key < transactions.keyCount() && isWellFormed; key++) {
      findWrites(key, listLengths);
      findSources(key, listLengths);
    }
  }

  private void findWrites(int key, int[] listLengths) {
    Indices.Groups byKey = transactions.stepsByKey();
    int longestRead = Values.NIL;
    for (int at = byKey.start(key); at < byKey.start(key + 1); at++) {
      int value = steps.value(byKey.member(at));
      if (!steps.isRead(byKey.member(at))) {
        writeByValue[value] = byKey.member(at);
      } else if (transactions.hasListValues() && listLengths[value] > listLengths[longestRead]) {
        longestRead = value;
      }
    }
    int nextVersion = keyStarts[key];
    int[] elements =
        longestRead == Values.NIL ? new int[0] : transactions.values().elements(longestRead);
    for (int element : elements) {
      int append = resolveWrite(key, element);
      // Each element must have been appended, and may occur only once.
      isWellFormed &= append != NO_STEP && versions[append] == UNREAD;
      if (isWellFormed) {
        versions[append] = nextVersion;
        appends[nextVersion++] = append;
      }
    }
    keyStarts[key + 1] = nextVersion;
  }

  /**
   * Returns the step that wrote an observed value, and records that its transaction took effect;
   * {@link #NO_STEP} if no step wrote the value or the writer aborted.
   */
  private int resolveWrite(int key, int value) {
    int step = writeByValue[value];
    boolean wasWritten = steps.value(step) == value && steps.writes(step, key);
    if (!wasWritten || transactions.isAborted(steps.transaction(step))) {
      return NO_STEP;
    }
    tookEffect.set(steps.transaction(step));
    return step;
  }

  private void findSources(int key, int[] listLengths) {
    Indices.Groups byKey = transactions.stepsByKey();
    int initial = transactions.hasListValues() ? Values.NONE : transactions.initialValueId(key);
    int transaction = NO_TRANSACTION;
    int ownWriteCount = 0;
    int lastWrite = NO_STEP;
    int firstRead = NO_STEP;
    for (int at = byKey.start(key); at < byKey.start(key + 1) && isWellFormed; at++) {
      int step = byKey.member(at);
      if (steps.transaction(step) != transaction) {
        transaction = steps.transaction(step);
        ownWriteCount = 0;
        firstRead = NO_STEP;
      }
      int value = steps.value(step);
      if (!steps.isRead(step)) {
        ownWriteCount++;
        lastWrite = step;
      } else if (transactions.hasListValues()) {
        versions[step] = keyStarts[key] + listLengths[value] - ownWriteCount;
        boolean isLongEnough = versions[step] >= keyStarts[key];
        boolean endsWithOwnAppends =
            ownWriteCount == 0 || versions[lastWrite] == versions[step] + ownWriteCount - 1;
        boolean agreesWithFirstRead = firstRead == NO_STEP || versions[firstRead] == versions[step];
        isWellFormed = isLongEnough && endsWithOwnAppends && agreesWithFirstRead;
        if (isWellFormed && firstRead == NO_STEP) {
          firstRead = step;
          sources[step] = versions[step] == keyStarts[key] ? INITIAL : appender(versions[step] - 1);
        }
      } else if (ownWriteCount > 0 || firstRead != NO_STEP) {
        int expected = steps.value(ownWriteCount > 0 ? lastWrite : firstRead);
        isWellFormed = value == expected;
      } else if (value == initial) {
        firstRead = step;
        sources[step] = INITIAL;
      } else {
        firstRead = step;
        int write = resolveWrite(key, value);
        isWellFormed = write != NO_STEP;
        sources[step] = isWellFormed ? steps.transaction(write) : NO_SOURCE;
      }
    }
  }

  /**
   * Whether each read has a source that did not abort, and agrees with the earlier steps of its
   * transaction. If not, the other methods must not be used.
   */
  boolean isWellFormed() {
    return isWellFormed;
  }

  boolean tookEffect(int transaction) {
    return tookEffect.get(transaction);
  }

  /**
   * The transaction that wrote the value read; for a list, the last other transaction that appended
   * to it.
   */
  int source(int step) {
    return sources[step];
  }

  /**
   * An index into the observed appends. For an append, this is its own index. For a read, it is the
   * index just after the last append of other transactions that it saw.
   */
  int version(int step) {
    return versions[step];
  }

  /** The index of a key's first append; the range ends at {@code firstVersion(key + 1)}. */
  int firstVersion(int key) {
    return keyStarts[key];
  }

  int appender(int version) {
    return steps.transaction(appends[version]);
  }
}
