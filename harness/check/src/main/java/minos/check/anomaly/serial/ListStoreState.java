package minos.check.anomaly.serial;

import java.util.Arrays;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The list state of a store that runs transactions serially. The longest read of a list gives its
 * append order; unread appends came later. Versions are numbered across all keys. Each key's range
 * starts with the empty list and ends with one version for all unread appends.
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
  private final int[] versions;

  /** For each version, the transaction whose append created it; {@link Values#NONE} if unknown. */
  private final int[] writers;

  /** For each key, its version after the transactions that the search has applied so far. */
  private final int[] currentVersions;

  /** For each version, the steps that read it. */
  private final OpenSteps readers;

  private int versionCount;

  /** Whether some read is impossible in every order. */
  private boolean isImpossible;

  ListStoreState(Transactions transactions) {
    this.transactions = transactions;
    steps = transactions.steps();
    int keys = transactions.keyCount();
    versions = new int[steps.size()];
    writers = new int[steps.size() + EXTRA_VERSIONS_PER_KEY * keys];
    currentVersions = new int[keys];
    Arrays.fill(writers, Values.NONE);
    int[] lengths = transactions.values().lengths();
    int[] appendByValue = new int[lengths.length];
    for (int key = 0; key < keys && !isImpossible; key++) {
      numberVersions(key, lengths, appendByValue);
    }
    readers = new OpenSteps(steps.size(), versionCount);
    for (int step = 0; step < versions.length && !isImpossible; step++) {
      if (steps.isRead(step)) {
        readers.add(versions[step], step);
      }
    }
  }

  /**
   * Numbers the versions of a list.
   *
   * @param lengths the length of each list, by value number
   * @param appendByValue a scratch array for the step that appends each value
   */
  private void numberVersions(int key, int[] lengths, int[] appendByValue) {
    Indices.Groups byKey = transactions.stepsByKey();
    int end = byKey.start(key + 1);
    int longest = Values.NIL;
    for (int at = byKey.start(key); at < end; at++) {
      int value = steps.value(byKey.member(at));
      if (!steps.isRead(byKey.member(at))) {
        appendByValue[value] = byKey.member(at);
      } else if (lengths[value] > lengths[longest]) {
        longest = value;
      }
    }
    if (lengths[longest] > end - byKey.start(key)) {
      isImpossible = true; // more elements than appends; would overflow the version arrays
      return;
    }
    int emptyVersion = versionCount;
    versionCount += lengths[longest] + EXTRA_VERSIONS_PER_KEY;
    for (int at = byKey.start(key); at < end; at++) {
      int step = byKey.member(at);
      int length = lengths[longest];
      if (steps.isRead(step)) {
        length = lengths[steps.value(step)] - steps.writesBefore(step);
      }
      isImpossible |= length < 0;
      versions[step] = emptyVersion + Math.max(0, length);
    }
    currentVersions[key] = emptyVersion;
    if (lengths[longest] > 0) {
      orderAppends(key, transactions.values().elements(longest), appendByValue);
    }
  }

  /** Assigns versions to a key's appends, in the order of the longest read. */
  private void orderAppends(int key, int[] longest, int[] appendByValue) {
    int version = currentVersions[key];
    for (int element : longest) {
      int append = appendByValue[element];
      if (steps.value(append) != element || !steps.writes(append, key)) {
        isImpossible = true;
        return;
      }
      versions[append] = version++;
      writers[version] = steps.transaction(append);
    }
  }

  @Override
  public int blocker(int transaction, int now) {
    if (isImpossible) {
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
    int version = versions[step];
    if (currentVersion == version) {
      return READY;
    }
    return currentVersion > version ? IMPOSSIBLE : writers[version];
  }

  private int blockerOfAppend(int step, int transaction) {
    int currentVersion = currentVersions[steps.key(step)];
    int version = versions[step];
    if (currentVersion < version) {
      // a transaction never blocks itself
      return writers[version] == transaction ? READY : writers[version];
    }
    if (currentVersion > version) {
      boolean isUnread = writers[version + 1] == Values.NONE;
      return isUnread ? READY : IMPOSSIBLE;
    }
    // The append must wait for the other transactions that read the current version.
    int reader = readers.first(version);
    while (readers.isStep(reader) && steps.transaction(reader) == transaction) {
      reader = readers.after(reader);
    }
    return readers.isStep(reader) ? steps.transaction(reader) : READY;
  }

  @Override
  public void apply(int transaction) {
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      if (steps.isRead(step)) {
        readers.remove(step);
      } else {
        currentVersions[steps.key(step)] = versions[step] + 1;
      }
    }
  }

  /** There is never an alternative: the reads fix the order of the appends. */
  @Override
  public int alternative(int transaction, int blocker) {
    return IMPOSSIBLE;
  }

  @Override
  public void undo(int transaction) {
    throw new IllegalStateException("there is no choice to take back");
  }
}
