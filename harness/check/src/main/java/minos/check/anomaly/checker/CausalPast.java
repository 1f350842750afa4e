package minos.check.anomaly.checker;

import java.util.Arrays;
import java.util.stream.IntStream;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;

/**
 * Finds the writes that each read must know because they precede it causally. Takes one process
 * after another: of that process, a transaction has seen all transactions up to some last one. So
 * it needs no vector clocks, but for each process a pass from its first transaction to the last
 * read of a key that it wrote.
 */
final class CausalPast {
  private static final int NOBODY = -1;

  private final Transactions transactions;
  private final StepColumns steps;
  private final ReadSources reads;
  private final int[] order;
  private final int[] previous;

  /** The place of each transaction in the order, and for each key that of its last reader. */
  private final int[] places;

  private final int[] lastReads;

  /** For each transaction, the last one of the current process that it is or has seen. */
  private final int[] seen;

  /** The same for each version of a list, whose reader sees all that appended to it. */
  private final int[] seenInList;

  /** The steps with which the current process writes, by key and then in order. */
  private long[] writes = {};

  /** For each key, its part of {@link #writes}. */
  private final int[] from;

  private final int[] to;

  /** Receives a read and a write to its key that precedes it causally. */
  interface Visitor {
    void visit(int read, int write);
  }

  /**
   * @param order the transactions that happened, each after all that it has seen
   * @param previous for each transaction, the one before it in its process; negative for the first
   */
  CausalPast(Transactions transactions, ReadSources reads, int[] order, int[] previous) {
    this.transactions = transactions;
    this.reads = reads;
    this.order = order;
    this.previous = previous;
    steps = transactions.steps();
    seen = new int[transactions.size()];
    seenInList = new int[reads.firstVersion(transactions.keys())];
    from = new int[transactions.keys()];
    to = new int[transactions.keys()];
    Arrays.fill(seen, NOBODY);
    Arrays.fill(seenInList, NOBODY);
    places = new int[transactions.size()];
    lastReads = new int[transactions.keys()];
    for (int place = 0; place < order.length; place++) {
      places[order[place]] = place;
      for (int step = steps.start(order[place]); step < steps.start(order[place] + 1); step++) {
        if (reads.source(step) != ReadSources.NONE) {
          lastReads[steps.key(step)] = place;
        }
      }
    }
  }

  /**
   * Visits each read with the last write to its key that it has seen of a process, unless the
   * source of the read had seen that write, too.
   *
   * @param last the last transaction of the process
   */
  void ofProcess(int last, Visitor visitor) {
    index(last);
    int begin = order.length;
    int end = 0;
    for (long write : writes) {
      begin = Math.min(begin, places[steps.transaction((int) write)]);
      end = Math.max(end, lastReads[(int) (write >>> 32)] + 1);
    }
    int process = transactions.process(last);
    for (int place = begin; place < end; place++) {
      int transaction = order[place];
      int past = past(transaction);
      seen[transaction] = transactions.process(transaction) == process ? transaction : past;
      visit(transaction, past, visitor);
    }
    for (int place = begin; place < end; place++) {
      forget(order[place]);
    }
    Arrays.stream(writes).forEach(write -> to[(int) (write >>> 32)] = 0);
  }

  private void forget(int transaction) {
    seen[transaction] = NOBODY;
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      if (isReadAppend(step)) {
        seenInList[reads.version(step)] = NOBODY;
      }
    }
  }

  private boolean isReadAppend(int step) {
    return transactions.areLists()
        && !steps.reads(step)
        && reads.version(step) != ReadSources.UNREAD;
  }

  private void index(int last) {
    writes =
        IntStream.iterate(last, one -> one >= 0, one -> previous[one])
            .flatMap(one -> IntStream.range(steps.start(one), steps.start(one + 1)))
            .filter(step -> !steps.reads(step))
            .mapToLong(step -> (long) steps.key(step) << 32 | step)
            .sorted()
            .toArray();
    for (int at = 0; at < writes.length; at++) {
      int key = (int) (writes[at] >>> 32);
      from[key] = to[key] == 0 ? at : from[key];
      to[key] = at + 1;
    }
  }

  private int past(int transaction) {
    int past = previous[transaction] < 0 ? NOBODY : seen[previous[transaction]];
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      past = Math.max(past, seenBySource(step));
    }
    return past;
  }

  private int seenBySource(int read) {
    int source = reads.source(read);
    return source < 0
        ? NOBODY
        : transactions.areLists() ? seenInList[reads.version(read) - 1] : seen[source];
  }

  private void visit(int transaction, int past, Visitor visitor) {
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      int key = steps.key(step);
      if (reads.source(step) != ReadSources.NONE && to[key] > 0 && past > seenBySource(step)) {
        int found =
            Arrays.binarySearch(
                writes, from[key], to[key], (long) key << 32 | steps.start(past + 1));
        int at = (found < 0 ? -found - 1 : found) - 1;
        if (at >= from[key] && steps.transaction((int) writes[at]) > seenBySource(step)) {
          visitor.visit(step, (int) writes[at]);
        }
      } else if (isReadAppend(step)) {
        int version = reads.version(step);
        seenInList[version] =
            Math.max(
                seen[transaction],
                version == reads.firstVersion(key) ? NOBODY : seenInList[version - 1]);
      }
    }
  }
}
