package minos.check.anomaly.checker;

import java.util.Arrays;
import java.util.stream.IntStream;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;

/**
 * Finds the writes that causally precede each read.
 *
 * <p>A transaction sees a prefix of each process's transactions, so a vector clock would describe
 * its past. To avoid storing vector clocks, this class computes one component at a time, in one
 * pass per process. A pass scans the transactions in causal order, from the process's first write
 * to the last read that a write of it can concern.
 *
 * <p>The "current process" is the one whose pass is running. A step is one read or write of a
 * transaction, and the source of a read is the transaction that wrote its value.
 */
final class CausalPast {
  private static final int NO_TRANSACTION = -1;

  private final Transactions transactions;
  private final StepColumns steps;
  private final ReadSources readSources;
  private final int[] order;
  private final int[] previousInProcess;

  /** Each transaction's index in {@link #order}. */
  private final int[] positions;

  /** For each write, the position of the last reader that its pass must reach. */
  private final int[] lastReadPositions;

  /**
   * For each transaction T, the latest transaction of the current process that T sees. T sees
   * itself.
   */
  private final int[] lastSeen;

  /**
   * Like {@link #lastSeen}, for each version of a list (its state after one append). The reader of
   * a version sees all transactions that appended to the list up to then.
   */
  private final int[] lastSeenByVersion;

  /** The writes of the current process, each packed as (key, step), in ascending order. */
  private long[] writes = {};

  /**
   * For each key, its range in {@link #writes}. The end is 0 if the process never wrote the key.
   */
  private final int[] writeStarts;

  private final int[] writeEnds;

  /** Receives a read and a write to its key that precedes it causally. */
  interface Visitor {
    void visit(int read, int write);
  }

  /**
   * Indexes the transactions by position.
   *
   * @param order the committed transactions, in causal order
   * @param previousInProcess for each transaction, its predecessor in its process; negative for the
   *     first
   * @param isComplete false lets a pass end after the last read whose source comes before a write
   *     of the process to that key. Later reads cannot contradict this order.
   */
  CausalPast(
      Transactions transactions,
      ReadSources readSources,
      int[] order,
      int[] previousInProcess,
      boolean isComplete) {
    this.transactions = transactions;
    this.readSources = readSources;
    this.order = order;
    this.previousInProcess = previousInProcess;
    steps = transactions.steps();
    lastSeen = new int[transactions.size()];
    int versionCount = readSources.firstVersion(transactions.keyCount());
    lastSeenByVersion = new int[versionCount];
    writeStarts = new int[transactions.keyCount()];
    writeEnds = new int[transactions.keyCount()];
    Arrays.fill(lastSeen, NO_TRANSACTION);
    Arrays.fill(lastSeenByVersion, NO_TRANSACTION);
    positions = new int[transactions.size()];
    for (int position = 0; position < order.length; position++) {
      positions[order[position]] = position;
    }
    lastReadPositions = findLastReadPositions(isComplete);
  }

  private int[] findLastReadPositions(boolean isComplete) {
    // Group p has the reads that concern the writes from position p on; the last group, no reads.
    Indices.Groups reads =
        Indices.grouped(
            steps.size(),
            order.length + 1,
            step -> {
              int source = readSources.source(step);
              if (source == ReadSources.NO_SOURCE) {
                return order.length;
              }
              return isComplete || source == ReadSources.INITIAL ? 0 : positions[source];
            });
    int[] byKey = new int[transactions.keyCount()];
    int[] byStep = new int[steps.size()];
    for (int position = 0; position < order.length; position++) {
      for (int at = reads.start(position); at < reads.start(position + 1); at++) {
        int read = reads.member(at);
        int key = steps.key(read);
        byKey[key] = Math.max(byKey[key], positions[steps.transaction(read)]);
      }
      int writer = order[position];
      for (int step = steps.firstStep(writer); step < steps.endOfSteps(writer); step++) {
        byStep[step] = byKey[steps.key(step)];
      }
    }
    return byStep;
  }

  /** Whether the order has the write after the source of the read, which has seen that write. */
  boolean contradictsOrder(int read, int write) {
    int source = readSources.source(read);
    return source < 0 || positions[steps.transaction(write)] > positions[source];
  }

  /**
   * Runs the pass of one process. For each read, finds the process's last write to the same key
   * that the reader sees, and passes both to the visitor. Skips the write if the read's source had
   * already seen it.
   *
   * @param lastTxn the last transaction of the process
   */
  void visitProcess(int lastTxn, Visitor visitor) {
    indexWrites(lastTxn);
    int begin = order.length;
    int end = 0;
    for (long write : writes) {
      begin = Math.min(begin, positions[steps.transaction(stepOf(write))]);
      end = Math.max(end, lastReadPositions[stepOf(write)] + 1);
    }
    int process = transactions.process(lastTxn);
    for (int position = begin; position < end; position++) {
      int transaction = order[position];
      int lastSeenTxn = computeLastSeen(transaction);
      lastSeen[transaction] =
          transactions.process(transaction) == process ? transaction : lastSeenTxn;
      visitReadsAndRecordAppends(transaction, lastSeenTxn, visitor);
    }
    for (int position = begin; position < end; position++) {
      clearLastSeen(order[position]);
    }
    Arrays.stream(writes).forEach(write -> writeEnds[keyOf(write)] = 0);
  }

  private void clearLastSeen(int transaction) {
    lastSeen[transaction] = NO_TRANSACTION;
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      if (isObservedAppend(step)) {
        lastSeenByVersion[readSources.version(step)] = NO_TRANSACTION;
      }
    }
  }

  private boolean isObservedAppend(int step) {
    return transactions.hasListValues()
        && !steps.isRead(step)
        && readSources.version(step) != ReadSources.UNREAD;
  }

  private void indexWrites(int lastTxn) {
    writes =
        IntStream.iterate(lastTxn, txn -> txn >= 0, txn -> previousInProcess[txn])
            .flatMap(txn -> IntStream.range(steps.firstStep(txn), steps.endOfSteps(txn)))
            .filter(step -> !steps.isRead(step))
            .mapToLong(step -> pack(steps.key(step), step))
            .sorted()
            .toArray();
    for (int at = 0; at < writes.length; at++) {
      int key = keyOf(writes[at]);
      if (writeEnds[key] == 0) {
        writeStarts[key] = at;
      }
      writeEnds[key] = at + 1;
    }
  }

  private static long pack(int key, int step) {
    return (long) key << 32 | step;
  }

  private static int keyOf(long write) {
    return (int) (write >>> 32);
  }

  private static int stepOf(long write) {
    return (int) write;
  }

  private int computeLastSeen(int transaction) {
    int lastSeenTxn =
        previousInProcess[transaction] < 0
            ? NO_TRANSACTION
            : lastSeen[previousInProcess[transaction]];
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      lastSeenTxn = Math.max(lastSeenTxn, seenBySource(step));
    }
    return lastSeenTxn;
  }

  /** The latest transaction of the current process that the read's source sees. */
  private int seenBySource(int read) {
    int source = readSources.source(read);
    if (source < 0) {
      return NO_TRANSACTION;
    }
    // The version of a read is one past the last append that it saw.
    return transactions.hasListValues()
        ? lastSeenByVersion[readSources.version(read) - 1]
        : lastSeen[source];
  }

  private void visitReadsAndRecordAppends(int transaction, int lastSeenTxn, Visitor visitor) {
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      int key = steps.key(step);
      boolean readsWrittenKey =
          readSources.source(step) != ReadSources.NO_SOURCE && writeEnds[key] > 0;
      if (readsWrittenKey && lastSeenTxn > seenBySource(step)) {
        long firstUnseen = pack(key, steps.endOfSteps(lastSeenTxn));
        int searchResult =
            Arrays.binarySearch(writes, writeStarts[key], writeEnds[key], firstUnseen);
        int firstUnseenWriteIndex = searchResult < 0 ? -searchResult - 1 : searchResult;
        int lastSeenWriteIndex = firstUnseenWriteIndex - 1;
        if (lastSeenWriteIndex >= writeStarts[key]
            && steps.transaction(stepOf(writes[lastSeenWriteIndex])) > seenBySource(step)) {
          visitor.visit(step, stepOf(writes[lastSeenWriteIndex]));
        }
      } else if (isObservedAppend(step)) {
        int version = readSources.version(step);
        boolean isFirstAppend = version == readSources.firstVersion(key);
        int seenByPreviousVersion = isFirstAppend ? NO_TRANSACTION : lastSeenByVersion[version - 1];
        lastSeenByVersion[version] = Math.max(lastSeen[transaction], seenByPreviousVersion);
      }
    }
  }
}
