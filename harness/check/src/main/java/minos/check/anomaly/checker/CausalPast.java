package minos.check.anomaly.checker;

import java.util.Arrays;
import java.util.stream.IntStream;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;

/**
 * Finds the writes that causally precede each read. Handles one process at a time: every
 * transaction has seen a prefix of that process's transactions. This needs no vector clocks, but
 * one pass for each process, from its first transaction to the last read of a key that it wrote.
 */
final class CausalPast {
  private static final int NOBODY = -1;

  private final Transactions transactions;
  private final StepColumns steps;
  private final ReadSources reads;
  private final int[] order;
  private final int[] previous;

  /** The position in the order of each transaction, and of each key's last reader. */
  private final int[] positions;

  private final int[] lastReads;

  /**
   * For each transaction, the last transaction of the current process that it has seen, counting
   * itself.
   */
  private final int[] lastSeen;

  /** Like {@link #lastSeen}, for each version of a list: its reader sees all its appenders. */
  private final int[] lastSeenByVersion;

  /** The write steps of the current process, sorted by key and then by step. */
  private long[] writes = {};

  /** For each key, its range in {@link #writes}. */
  private final int[] writeStarts;

  private final int[] writeEnds;

  /** Receives a read and a write to its key that precedes it causally. */
  interface Visitor {
    void visit(int read, int write);
  }

  /**
   * Indexes the transactions by their order.
   *
   * @param order the committed transactions, each after all transactions that it has seen
   * @param previous for each transaction, its predecessor in its process; negative for the first
   */
  CausalPast(Transactions transactions, ReadSources reads, int[] order, int[] previous) {
    this.transactions = transactions;
    this.reads = reads;
    this.order = order;
    this.previous = previous;
    steps = transactions.steps();
    lastSeen = new int[transactions.size()];
    lastSeenByVersion = new int[reads.firstVersion(transactions.keys())];
    writeStarts = new int[transactions.keys()];
    writeEnds = new int[transactions.keys()];
    Arrays.fill(lastSeen, NOBODY);
    Arrays.fill(lastSeenByVersion, NOBODY);
    positions = new int[transactions.size()];
    lastReads = new int[transactions.keys()];
    for (int position = 0; position < order.length; position++) {
      positions[order[position]] = position;
      for (int step = steps.start(order[position]);
          step < steps.start(order[position] + 1);
          step++) {
        if (reads.source(step) != ReadSources.NONE) {
          lastReads[steps.key(step)] = position;
        }
      }
    }
  }

  /**
   * Visits each read together with the last write to its key that it has seen from one process,
   * unless the source of the read had seen that write, too.
   *
   * @param last the last transaction of the process
   */
  void visitProcess(int last, Visitor visitor) {
    indexWrites(last);
    int begin = order.length;
    int end = 0;
    for (long write : writes) {
      begin = Math.min(begin, positions[steps.transaction((int) write)]);
      end = Math.max(end, lastReads[(int) (write >>> 32)] + 1);
    }
    int process = transactions.process(last);
    for (int position = begin; position < end; position++) {
      int transaction = order[position];
      int past = lastSeenBy(transaction);
      lastSeen[transaction] = transactions.process(transaction) == process ? transaction : past;
      visit(transaction, past, visitor);
    }
    for (int position = begin; position < end; position++) {
      forget(order[position]);
    }
    Arrays.stream(writes).forEach(write -> writeEnds[(int) (write >>> 32)] = 0);
  }

  private void forget(int transaction) {
    lastSeen[transaction] = NOBODY;
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      if (isObservedAppend(step)) {
        lastSeenByVersion[reads.version(step)] = NOBODY;
      }
    }
  }

  private boolean isObservedAppend(int step) {
    return transactions.areLists()
        && !steps.reads(step)
        && reads.version(step) != ReadSources.UNREAD;
  }

  private void indexWrites(int last) {
    writes =
        IntStream.iterate(last, one -> one >= 0, one -> previous[one])
            .flatMap(one -> IntStream.range(steps.start(one), steps.start(one + 1)))
            .filter(step -> !steps.reads(step))
            .mapToLong(step -> (long) steps.key(step) << 32 | step)
            .sorted()
            .toArray();
    for (int at = 0; at < writes.length; at++) {
      int key = (int) (writes[at] >>> 32);
      writeStarts[key] = writeEnds[key] == 0 ? at : writeStarts[key];
      writeEnds[key] = at + 1;
    }
  }

  private int lastSeenBy(int transaction) {
    int past = previous[transaction] < 0 ? NOBODY : lastSeen[previous[transaction]];
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      past = Math.max(past, seenBySource(step));
    }
    return past;
  }

  private int seenBySource(int read) {
    int source = reads.source(read);
    return source < 0
        ? NOBODY
        : transactions.areLists() ? lastSeenByVersion[reads.version(read) - 1] : lastSeen[source];
  }

  private void visit(int transaction, int past, Visitor visitor) {
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      int key = steps.key(step);
      if (reads.source(step) != ReadSources.NONE
          && writeEnds[key] > 0
          && past > seenBySource(step)) {
        int found =
            Arrays.binarySearch(
                writes, writeStarts[key], writeEnds[key], (long) key << 32 | steps.start(past + 1));
        int at = (found < 0 ? -found - 1 : found) - 1;
        if (at >= writeStarts[key] && steps.transaction((int) writes[at]) > seenBySource(step)) {
          visitor.visit(step, (int) writes[at]);
        }
      } else if (isObservedAppend(step)) {
        int version = reads.version(step);
        lastSeenByVersion[version] =
            Math.max(
                lastSeen[transaction],
                version == reads.firstVersion(key) ? NOBODY : lastSeenByVersion[version - 1]);
      }
    }
  }
}
