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
 * Replays transactions in a given order and applies the commit test of an isolation level to each
 * (Crooks et al. 2017). Independent of how the order was found: no history is valid unless this
 * accepts an order for it. Read atomic and causal consistency have no such test: here they are held
 * to that of serializability, and {@link minos.check.anomaly.checker.VisibilityCheck} decides the
 * rest.
 */
public final class CommitOrderCheck {
  private static final int NOBODY = -1;
  private static final int[] NO_VALUES = {};

  private final Transactions transactions;
  private final StepColumns steps;
  private final Isolation isolation;
  private final boolean[] committed;

  /** The values of all keys: of lists or of registers. */
  private final CommittedLists lists;

  private final int[] registers;
  private final int[] initials;

  /** For read committed: each register with each value that it ever had. */
  private final Set<Long> known = new HashSet<>();

  /** For each key, the number of the last commit that wrote it. */
  private final int[] written;

  /** For each transaction, the number of committed transactions that completed before it began. */
  private final int[] completedBefore;

  /** Committed transactions in order of completion. */
  private final int[] byCompletion;

  private final boolean[] done;
  private final int[] begun;
  private int completed;
  private int commits;

  /** The last committed transaction of each process. */
  private final Map<Integer, Integer> latest = new HashMap<>();

  private final int[] processBefore;

  /**
   * @param seen whether a transaction of unknown outcome committed, unless dirty reads are allowed;
   *     all others did not
   */
  public CommitOrderCheck(Transactions transactions, Isolation isolation, IntPredicate seen) {
    this.transactions = transactions;
    this.isolation = isolation;
    steps = transactions.steps();
    int size = transactions.size();
    committed = new boolean[size];
    for (int number = 0; number < size; number++) {
      boolean isSeen =
          isolation.level() != Level.READ_UNCOMMITTED
              && !transactions.isAborted(number)
              && seen.test(number);
      committed[number] = transactions.isCommitted(number) || isSeen;
    }
    lists = new CommittedLists(transactions);
    registers = new int[transactions.areLists() ? 0 : transactions.keys()];
    Arrays.setAll(registers, transactions::initial);
    initials = registers.clone();
    written = new int[transactions.keys()];
    done = new boolean[size];
    begun = new int[size];
    byCompletion = transactions.byCompletion();
    completedBefore = new int[isolation.order() == Order.REALTIME ? size : 0];
    processBefore = new int[isolation.order() == Order.SESSION ? size : 0];
    noteTime();
    noteProcesses();
  }

  private void noteTime() {
    int ended = 0;
    for (int number = 0; number < completedBefore.length; number++) {
      while (ended < byCompletion.length
          && transactions.completed(byCompletion[ended]) < transactions.invoked(number)) {
        ended++;
      }
      completedBefore[number] = ended;
    }
  }

  private void noteProcesses() {
    Map<Integer, Integer> before = new HashMap<>();
    for (int number = 0; number < processBefore.length; number++) {
      if (committed[number]) {
        Integer last = before.put(transactions.process(number), number);
        processBefore[number] = last == null ? NOBODY : last;
      }
    }
  }

  /**
   * Whether all transactions pass the test.
   *
   * @param events transactions in order of commit; at levels with snapshots each twice: 2n when
   *     transaction n takes its snapshot, 2n + 1 when it commits; aborted ones are ignored
   */
  public boolean pass(int[] events) {
    boolean twice = isolation.level().hasSnapshots();
    for (int event : events) {
      int number = twice ? event >> 1 : event;
      if (!committed[number]) {
        continue;
      }
      if (done[number]) {
        return false;
      }
      if ((!twice || (event & 1) == 0) && !begins(number)) {
        return false;
      }
      if ((!twice || (event & 1) == 1) && !commits(number)) {
        return false;
      }
    }
    return Arrays.equals(committed, done)
        && (isolation.level() != Level.READ_UNCOMMITTED || areReadsInOrder());
  }

  private boolean begins(int number) {
    begun[number] = commits + 1;
    boolean inOrder =
        switch (isolation.order()) {
          case NONE -> true;
          case SESSION ->
              latest.getOrDefault(transactions.process(number), NOBODY) == processBefore[number];
          case REALTIME -> completed >= completedBefore[number];
        };
    return inOrder
        && (isolation.level() == Level.READ_UNCOMMITTED
            || areReadsRight(number, isolation.level().readsAnyVersion()));
  }

  private boolean areReadsRight(int number, boolean mayBeOld) {
    int first = steps.start(number);
    for (int step = first; step < steps.start(number + 1); step++) {
      if (steps.reads(step)) {
        int[] own = own(first, step);
        boolean anyVersion = mayBeOld && !isCursor(step);
        boolean isRight =
            transactions.areLists()
                ? isListRight(steps.value(step), steps.key(step), own, anyVersion)
                : isValueRight(steps.value(step), steps.key(step), own, anyVersion);
        if (!isRight) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether cursor stability holds a key from this read until the transaction writes it. */
  private boolean isCursor(int read) {
    return isolation.level() == Level.CURSOR_STABILITY
        && steps.isWrittenAgain(read)
        && steps.writesBefore(read) == 0;
  }

  /**
   * Whether a read found the current list with the transaction's own appends.
   *
   * @param anyVersion whether it may also have found an earlier version, or only some of the own
   *     appends
   */
  private boolean isListRight(int read, int key, int[] own, boolean anyVersion) {
    int size = lists.size(key);
    if (!anyVersion) {
      return lists.isJoined(read, key, size, own);
    }
    int more = lists.length(read) - size;
    return more <= 0
        ? lists.was(read, key)
        : more <= own.length && lists.isJoined(read, key, size, Arrays.copyOf(own, more));
  }

  /** Likewise for a register. */
  private boolean isValueRight(int read, int key, int[] own, boolean anyVersion) {
    if (!anyVersion) {
      return read == (own.length == 0 ? registers[key] : own[own.length - 1]);
    }
    return read == initials[key]
        || Arrays.stream(own).anyMatch(value -> value == read)
        || known.contains(pair(key, read));
  }

  private static long pair(int key, int value) {
    return (long) key << 32 | value;
  }

  /** The values that a transaction wrote to the key of a step before that step. */
  private int[] own(int first, int step) {
    int size = steps.writesBefore(step);
    if (size == 0) {
      return NO_VALUES;
    }
    int[] own = new int[size];
    int key = steps.key(step);
    int next = 0;
    for (int at = first; at < step; at++) {
      if (steps.writes(at, key)) {
        own[next++] = steps.value(at);
      }
    }
    return own;
  }

  private boolean commits(int number) {
    boolean mayOverlap = isolation.level() == Level.PREFIX;
    // A list that was read with own appends shows where they are in the end.
    if (begun[number] == 0
        || (mayOverlap && transactions.areLists() && !areReadsRight(number, true))) {
      return false;
    }
    commits++;
    int end = steps.start(number + 1);
    for (int step = steps.start(number); step < end; step++) {
      int key = steps.key(step);
      if (steps.reads(step)) {
        continue;
      }
      if (!mayOverlap && written[key] >= begun[number] && written[key] < commits) {
        return false; // somebody else wrote it after the snapshot
      }
      written[key] = commits;
      write(key, steps.value(step));
    }
    for (int step = steps.start(number); step < end; step++) {
      publish(steps.key(step));
    }
    done[number] = true;
    if (isolation.order() == Order.SESSION) {
      latest.put(transactions.process(number), number);
    }
    while (completed < byCompletion.length && done[byCompletion[completed]]) {
      completed++;
    }
    return true;
  }

  private void write(int key, int value) {
    if (transactions.areLists()) {
      lists.append(key, value);
    } else {
      registers[key] = value;
    }
  }

  /** Shows others what a transaction wrote to a key. */
  private void publish(int key) {
    if (transactions.areLists()) {
      lists.publish(key);
    } else if (isolation.level().readsAnyVersion()) {
      known.add(pair(key, registers[key]));
    }
  }

  /**
   * For read uncommitted: whether each read found only values that were written, and the committed
   * ones in order and without gaps.
   */
  private boolean areReadsInOrder() {
    Map<Long, Integer> others = new HashMap<>();
    for (int number = 0; number < committed.length; number++) {
      for (int step = steps.start(number); step < steps.start(number + 1); step++) {
        if (!steps.reads(step) && (!transactions.areLists() || !committed[number])) {
          others.merge(pair(steps.key(step), steps.value(step)), 1, Integer::sum);
        }
      }
    }
    for (int step = 0; step < steps.size(); step++) {
      if (steps.reads(step) && !isInOrder(steps.key(step), steps.value(step), others)) {
        return false;
      }
    }
    return true;
  }

  private boolean isInOrder(int key, int read, Map<Long, Integer> others) {
    if (!transactions.areLists()) {
      return read == initials[key] || others.containsKey(pair(key, read));
    }
    if (lists.length(read) == 0) {
      return true;
    }
    Map<Long, Integer> used = new HashMap<>();
    int at = 0;
    for (int element : transactions.values().elements(read)) {
      long one = pair(key, element);
      if (at < lists.size(key) && lists.element(key, at) == element) {
        at++;
      } else if (used.merge(one, 1, Integer::sum) > others.getOrDefault(one, 0)) {
        return false;
      }
    }
    return true;
  }
}
