package minos.check.anomaly.order;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.Isolation.Order;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;

/**
 * Replays transactions in a given order and applies an isolation level's commit test to each
 * (Crooks et al. 2017): whether the level allows its reads and writes at that position. This
 * verifies the order independently of the search that found it. A valid verdict requires an order
 * that passes.
 *
 * <p>Read atomic and causal consistency have no commit test here, so the serializability test is
 * used. If that fails, {@link minos.check.anomaly.checker.VisibilityCheck} decides.
 */
public final class CommitOrderCheck {
  private static final int NO_TRANSACTION = -1;
  private static final int[] NO_VALUES = {};

  private final Transactions transactions;

  /** The reads and writes of all transactions. */
  private final StepColumns steps;

  private final Isolation isolation;
  private final boolean[] committed;

  /** The current list of each key; a history of registers uses {@link #registers} instead. */
  private final CommittedLists lists;

  private final int[] registers;
  private final int[] initialValues;

  /** For read committed and cursor stability: every (key, value) pair committed so far. */
  private final Set<Long> committedValues = new HashSet<>();

  /** For each key, the number of the last commit that wrote it. */
  private final int[] lastCommitByKey;

  /** For each transaction, the number of committed transactions that completed before it began. */
  private final int[] completedBefore;

  /** Committed transactions in order of completion. */
  private final int[] byCompletion;

  private final boolean[] isReplayed;

  /** For each transaction, the number of the first commit after its snapshot; 0 until it begins. */
  private final int[] firstUnseenCommit;

  /** How many transactions at the start of {@link #byCompletion} have been replayed. */
  private int replayedPrefix;

  private int commitCount;

  /** For each process, its transaction that was replayed last. */
  private final Map<Integer, Integer> lastByProcess = new HashMap<>();

  /** For each committed transaction, the previous committed one of its process. */
  private final int[] previousInProcess;

  /**
   * Prepares a replay.
   *
   * @param wasObserved whether a transaction of unknown outcome counts as committed rather than
   *     aborted; under read uncommitted, it never does
   */
  public CommitOrderCheck(
      Transactions transactions, Isolation isolation, IntPredicate wasObserved) {
    this.transactions = transactions;
    this.isolation = isolation;
    steps = transactions.steps();
    int size = transactions.size();
    committed = new boolean[size];
    for (int transaction = 0; transaction < size; transaction++) {
      boolean countsAsCommitted =
          isolation.level() != Level.READ_UNCOMMITTED
              && !transactions.isAborted(transaction)
              && wasObserved.test(transaction);
      committed[transaction] = transactions.isCommitted(transaction) || countsAsCommitted;
    }
    lists = new CommittedLists(transactions);
    registers = new int[transactions.hasListValues() ? 0 : transactions.keyCount()];
    Arrays.setAll(registers, transactions::initialValueId);
    initialValues = registers.clone();
    lastCommitByKey = new int[transactions.keyCount()];
    isReplayed = new boolean[size];
    firstUnseenCommit = new int[size];
    byCompletion = transactions.committedInCompletionOrder();
    // Each of these two arrays is empty unless the isolation requires its order.
    completedBefore = new int[isolation.order() == Order.REALTIME ? size : 0];
    previousInProcess = new int[isolation.order() == Order.SESSION ? size : 0];
    indexRealTime();
    indexProcesses();
  }

  private void indexRealTime() {
    int completedCount = 0;
    for (int transaction = 0; transaction < completedBefore.length; transaction++) {
      while (completedCount < byCompletion.length
          && transactions.completedAt(byCompletion[completedCount])
              < transactions.invokedAt(transaction)) {
        completedCount++;
      }
      completedBefore[transaction] = completedCount;
    }
  }

  private void indexProcesses() {
    Map<Integer, Integer> latestByProcess = new HashMap<>();
    for (int transaction = 0; transaction < previousInProcess.length; transaction++) {
      if (committed[transaction]) {
        Integer last = latestByProcess.put(transactions.process(transaction), transaction);
        previousInProcess[transaction] = last == null ? NO_TRANSACTION : last;
      }
    }
  }

  /**
   * Whether all transactions pass the commit test.
   *
   * @param events the transactions in commit order. At levels with snapshots, 2n is transaction n's
   *     snapshot and 2n + 1 its commit. Aborted transactions are ignored
   */
  public boolean accepts(int[] events) {
    boolean hasSnapshots = isolation.level().hasSnapshots();
    for (int event : events) {
      int transaction = hasSnapshots ? event >> 1 : event;
      if (!committed[transaction]) {
        continue;
      }
      if (isReplayed[transaction]) {
        return false;
      }
      boolean begins = !hasSnapshots || (event & 1) == 0;
      boolean commits = !hasSnapshots || (event & 1) == 1;
      if (begins && !tryBegin(transaction)) {
        return false;
      }
      if (commits && !tryCommit(transaction)) {
        return false;
      }
    }
    boolean areAllReplayed = Arrays.equals(committed, isReplayed);
    return areAllReplayed && (isolation.level() != Level.READ_UNCOMMITTED || areDirtyReadsValid());
  }

  private boolean tryBegin(int transaction) {
    firstUnseenCommit[transaction] = commitCount + 1;
    boolean inOrder =
        switch (isolation.order()) {
          case NONE -> true;
          case SESSION ->
              lastByProcess.getOrDefault(transactions.process(transaction), NO_TRANSACTION)
                  == previousInProcess[transaction];
          case REALTIME -> replayedPrefix >= completedBefore[transaction];
        };
    return inOrder
        && (isolation.level() == Level.READ_UNCOMMITTED
            || areReadsValid(transaction, isolation.level().readsAnyVersion()));
  }

  private boolean areReadsValid(int transaction, boolean allowsStale) {
    int firstStep = steps.firstStep(transaction);
    for (int step = firstStep; step < steps.endOfSteps(transaction); step++) {
      if (steps.isRead(step)) {
        int[] ownWrites = ownWrites(firstStep, step);
        boolean anyVersion = allowsStale && !isCursorRead(step);
        boolean isValid =
            transactions.hasListValues()
                ? isListReadValid(steps.value(step), steps.key(step), ownWrites, anyVersion)
                : isRegisterReadValid(steps.value(step), steps.key(step), ownWrites, anyVersion);
        if (!isValid) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether cursor stability locks the key from this read until the transaction's write. */
  private boolean isCursorRead(int read) {
    return isolation.level() == Level.CURSOR_STABILITY
        && steps.hasLaterOwnWrite(read)
        && steps.ownWritesBefore(read) == 0;
  }

  /**
   * Whether a read returned the current list followed by the transaction's own appends.
   *
   * @param anyVersion whether to also accept an older version, or only some of these appends
   */
  private boolean isListReadValid(int valueRead, int key, int[] ownWrites, boolean anyVersion) {
    int size = lists.currentSize(key);
    if (!anyVersion) {
      return lists.equalsPrefixAndSuffix(valueRead, key, size, ownWrites);
    }
    int extraElements = lists.lengthOfList(valueRead) - size;
    if (extraElements <= 0) {
      return lists.wasCommitted(valueRead, key);
    }
    return extraElements <= ownWrites.length
        && lists.equalsPrefixAndSuffix(
            valueRead, key, size, Arrays.copyOf(ownWrites, extraElements));
  }

  /** Like {@link #isListReadValid}, for a register. */
  private boolean isRegisterReadValid(int valueRead, int key, int[] ownWrites, boolean anyVersion) {
    if (!anyVersion) {
      int current = ownWrites.length == 0 ? registers[key] : ownWrites[ownWrites.length - 1];
      return valueRead == current;
    }
    return valueRead == initialValues[key]
        || Arrays.stream(ownWrites).anyMatch(value -> value == valueRead)
        || committedValues.contains(pack(key, valueRead));
  }

  private static long pack(int key, int value) {
    return (long) key << 32 | value;
  }

  /** The transaction's earlier writes to this step's key, as value ids. */
  private int[] ownWrites(int firstStep, int step) {
    int size = steps.ownWritesBefore(step);
    if (size == 0) {
      return NO_VALUES;
    }
    int[] ownWrites = new int[size];
    int key = steps.key(step);
    int next = 0;
    for (int at = firstStep; at < step; at++) {
      if (steps.writes(at, key)) {
        ownWrites[next++] = steps.value(at);
      }
    }
    return ownWrites;
  }

  private boolean tryCommit(int transaction) {
    boolean allowsWriteConflicts = isolation.level() == Level.PREFIX;
    boolean hasBegun = firstUnseenCommit[transaction] != 0;
    // A read that includes the transaction's own appends fixes their final position in the list.
    // Another commit may have taken that position since the snapshot, so check the reads again.
    boolean needsRecheck = allowsWriteConflicts && transactions.hasListValues();
    if (!hasBegun || (needsRecheck && !areReadsValid(transaction, /* allowsStale= */ true))) {
      return false;
    }
    commitCount++;
    int end = steps.endOfSteps(transaction);
    for (int step = steps.firstStep(transaction); step < end; step++) {
      int key = steps.key(step);
      if (steps.isRead(step)) {
        continue;
      }
      boolean otherWroteSinceSnapshot =
          lastCommitByKey[key] >= firstUnseenCommit[transaction]
              && lastCommitByKey[key] < commitCount;
      if (otherWroteSinceSnapshot && !allowsWriteConflicts) {
        return false;
      }
      lastCommitByKey[key] = commitCount;
      write(key, steps.value(step));
    }
    for (int step = steps.firstStep(transaction); step < end; step++) {
      publish(steps.key(step));
    }
    isReplayed[transaction] = true;
    if (isolation.order() == Order.SESSION) {
      lastByProcess.put(transactions.process(transaction), transaction);
    }
    while (replayedPrefix < byCompletion.length && isReplayed[byCompletion[replayedPrefix]]) {
      replayedPrefix++;
    }
    return true;
  }

  private void write(int key, int value) {
    if (transactions.hasListValues()) {
      lists.append(key, value);
    } else {
      registers[key] = value;
    }
  }

  /** Makes a transaction's writes to a key visible to other transactions. */
  private void publish(int key) {
    if (transactions.hasListValues()) {
      lists.markCommitted(key);
    } else if (isolation.level().readsAnyVersion()) {
      committedValues.add(pack(key, registers[key]));
    }
  }

  /**
   * For read uncommitted: whether every value read was written, and each list read has its
   * committed elements in commit order, without gaps.
   */
  private boolean areDirtyReadsValid() {
    // Counts the writes of each (key, value), except committed appends: those are in the lists.
    Map<Long, Integer> writeCounts = new HashMap<>();
    for (int transaction = 0; transaction < committed.length; transaction++) {
      for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
        boolean isInLists = transactions.hasListValues() && committed[transaction];
        if (!steps.isRead(step) && !isInLists) {
          writeCounts.merge(pack(steps.key(step), steps.value(step)), 1, Integer::sum);
        }
      }
    }
    for (int step = 0; step < steps.size(); step++) {
      if (steps.isRead(step)
          && !isDirtyReadValid(steps.key(step), steps.value(step), writeCounts)) {
        return false;
      }
    }
    return true;
  }

  private boolean isDirtyReadValid(int key, int valueRead, Map<Long, Integer> writeCounts) {
    if (!transactions.hasListValues()) {
      return valueRead == initialValues[key] || writeCounts.containsKey(pack(key, valueRead));
    }
    if (lists.lengthOfList(valueRead) == 0) {
      return true;
    }
    Map<Long, Integer> readCounts = new HashMap<>();
    int nextCommitted = 0;
    for (int element : transactions.values().elements(valueRead)) {
      long keyAndElement = pack(key, element);
      if (nextCommitted < lists.currentSize(key) && lists.element(key, nextCommitted) == element) {
        nextCommitted++;
        continue;
      }
      int timesRead = readCounts.merge(keyAndElement, 1, Integer::sum);
      if (timesRead > writeCounts.getOrDefault(keyAndElement, 0)) {
        return false;
      }
    }
    return true;
  }
}
