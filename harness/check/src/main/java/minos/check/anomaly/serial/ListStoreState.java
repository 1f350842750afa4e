package minos.check.anomaly.serial;

import java.util.Arrays;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The list state of a store that runs transactions serially. The longest read of a list gives its
 * append order; appends that no read returned ("unread") came later. A step is one read or append
 * of a transaction, and a version is a prefix of a list. Versions are numbered across all keys.
 * Each key's range of numbers starts with the empty list and ends with one version for all unread
 * appends.
 */
final class ListStoreState implements SerialOrderSearch.StoreState {
  /** The empty list, and the version for all unread appends. */
  private static final int EXTRA_VERSIONS_PER_KEY = 2;

  private final Transactions transactions;
  private final StepColumns steps;

  /**
   * The version that each step read or appended to. Reads exclude the transaction's own appends.
   * Unread appends map to the longest version read.
   */
  private final int[] versionByStep;

  /** For each version, the transaction whose append created it; {@link Values#NONE} if unknown. */
  private final int[] writerByVersion;

  /** For each key, its version after the transactions that the search has applied so far. */
  private final int[] currentVersions;

  /** For each version, the steps that read it. */
  private final OpenSteps pendingReads;

  private int versionCount;

  /** Whether some read is impossible in every order. */
  private boolean hasImpossibleRead;

  ListStoreState(Transactions transactions) {
    this.transactions = transactions;
    steps = transactions.steps();
    int keyCount = transactions.keyCount();
    versionByStep = new int[steps.size()];
    writerByVersion = new int[steps.size() + EXTRA_VERSIONS_PER_KEY * keyCount];
    currentVersions = new int[keyCount];
    Arrays.fill(writerByVersion, Values.NONE);
    int[] lengths = transactions.values().lengths();
    int[] appendByValue = new int[lengths.length];
    for (int key = 0; key < keyCount && !hasImpossibleRead; key++) {
      numberVersions(key, lengths, appendByValue);
    }
    pendingReads = new OpenSteps(steps.size(), versionCount);
    for (int step = 0; step < versionByStep.length && !hasImpossibleRead; step++) {
      if (steps.isRead(step)) {
        pendingReads.add(versionByStep[step], step);
      }
    }
  }

  /**
   * Numbers the versions of a list.
   *
   * @param lengths the length of each list, by value id
   * @param appendByValue a scratch array for the step that appends each value
   */
  private void numberVersions(int key, int[] lengths, int[] appendByValue) {
    Indices.Groups byKey = transactions.stepsByKey();
    int end = byKey.start(key + 1);
    int longestRead = Values.NIL;
    for (int at = byKey.start(key); at < end; at++) {
      int value = steps.value(byKey.member(at));
      if (!steps.isRead(byKey.member(at))) {
        appendByValue[value] = byKey.member(at);
      } else if (lengths[value] > lengths[longestRead]) {
        longestRead = value;
      }
    }
    int stepCount = end - byKey.start(key);
    if (lengths[longestRead] > stepCount) {
      hasImpossibleRead = true; // more elements than appends; would overflow the version arrays
      return;
    }
    int emptyVersion = versionCount;
    versionCount += lengths[longestRead] + EXTRA_VERSIONS_PER_KEY;
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      int length = lengths[longestRead];
      if (steps.isRead(step)) {
        length = lengths[steps.value(step)] - steps.ownWritesBefore(step);
      }
      hasImpossibleRead |= length < 0;
      versionByStep[step] = emptyVersion + Math.max(0, length);
    }
    currentVersions[key] = emptyVersion;
    if (lengths[longestRead] > 0) {
      orderAppends(key, transactions.values().elements(longestRead), appendByValue);
    }
  }

  /** Assigns versions to a key's appends, in the order of the longest read. */
  private void orderAppends(int key, int[] longestRead, int[] appendByValue) {
    int version = currentVersions[key];
    for (int element : longestRead) {
      int append = appendByValue[element]; // may be unset, or left over from another key
      if (steps.value(append) != element || !steps.writes(append, key)) {
        hasImpossibleRead = true;
        return;
      }
      versionByStep[append] = version++;
      writerByVersion[version] = steps.transaction(append);
    }
  }

  /** Returns a transaction that must be applied first, or {@code READY}, or {@code IMPOSSIBLE}. */
  @Override
  public int blocker(int transaction, int now) {
    if (hasImpossibleRead) {
      return IMPOSSIBLE;
    }
    int end = steps.endOfSteps(transaction);
    for (int step = steps.firstStep(transaction); step < end; step++) {
      int blocker = steps.isRead(step) ? blockerOfRead(step) : blockerOfAppend(step, transaction);
      if (blocker != READY) {
        return blocker;
      }
    }
    return READY;
  }

  private int blockerOfRead(int step) {
    int currentVersion = currentVersions[steps.key(step)];
    int version = versionByStep[step];
    if (currentVersion == version) {
      return READY;
    }
    return currentVersion > version ? IMPOSSIBLE : writerByVersion[version];
  }

  private int blockerOfAppend(int step, int transaction) {
    int currentVersion = currentVersions[steps.key(step)];
    int version = versionByStep[step];
    if (currentVersion < version) {
      // a transaction never blocks itself
      return writerByVersion[version] == transaction ? READY : writerByVersion[version];
    }
    if (currentVersion > version) {
      boolean isUnread = writerByVersion[version + 1] == Values.NONE;
      return isUnread ? READY : IMPOSSIBLE;
    }
    // The append must wait for the other transactions that read the current version.
    int readStep = pendingReads.first(version);
    while (pendingReads.isStep(readStep) && steps.transaction(readStep) == transaction) {
      readStep = pendingReads.after(readStep);
    }
    return pendingReads.isStep(readStep) ? steps.transaction(readStep) : READY;
  }

  @Override
  public void apply(int transaction) {
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      if (steps.isRead(step)) {
        pendingReads.remove(step);
      } else {
        currentVersions[steps.key(step)] = versionByStep[step] + 1;
      }
    }
  }

  /** Moving an applied transaction never helps: the reads fix the order of the appends. */
  @Override
  public int alternative(int transaction, int blocker) {
    return IMPOSSIBLE;
  }

  @Override
  public void undo(int transaction) {
    throw new IllegalStateException("there is no choice to take back");
  }
}
