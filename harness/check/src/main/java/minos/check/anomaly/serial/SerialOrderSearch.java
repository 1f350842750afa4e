package minos.check.anomaly.serial;

import java.util.Arrays;
import java.util.Optional;
import minos.check.anomaly.transaction.Transactions;

/**
 * Looks for an order in which a store that runs one transaction after another, in real time, can
 * have run them all. Each transaction is placed when it completes, right after those that must come
 * before it. If that fails because of earlier choices, one of them is changed. Takes linear time,
 * and finds an order for histories of ordinary databases; others need {@link
 * minos.check.anomaly.dependency.DependencyFinder}.
 */
public final class SerialOrderSearch {
  /** How many choices are changed before the search gives up, if none leads any further. */
  private static final int CHANGES_MAX = 1000;

  /** How many transactions may be taken back in all, for each transaction and besides. */
  private static final int UNDONE_MAX = 2;

  private static final int UNDONE_MIN = 100_000;

  private static final int NOWHERE = -1;

  private final Transactions transactions;
  private final StoreState store;
  private final LearnedOrder learned = new LearnedOrder();

  /** The committed transactions in order of completion. */
  private final int[] byCompletion;

  private final int[] order;
  private int size;

  /** The place of each transaction in the order; {@link #NOWHERE} if it has none. */
  private final int[] places;

  /** For each place of the order, the index of the completion at which it was filled. */
  private final int[] causes;

  /** A transaction that is to be placed, and those that must come before it, each for the last. */
  private int[] path = new int[64];

  private int depth;
  private final boolean[] isOnPath;
  private long undone;

  /** The state of all keys after the transactions that are already placed. */
  interface StoreState {
    int READY = -1;
    int IMPOSSIBLE = -2;

    /**
     * A transaction that must be placed before another one can be; {@link #READY} if there is none,
     * {@link #IMPOSSIBLE} if it is too late for the other one.
     *
     * @param now the latest event so far
     */
    int blocker(int transaction, int now);

    /** Runs a transaction. */
    void apply(int transaction);

    /**
     * A transaction before which the given one could have been placed, so that it would not need to
     * wait for a blocker; {@link #IMPOSSIBLE} if there was no such choice.
     */
    int alternative(int transaction, int blocker);

    /** Takes back the transaction that was applied last. */
    void undo(int transaction);
  }

  private SerialOrderSearch(Transactions transactions) {
    this.transactions = transactions;
    byCompletion = transactions.byCompletion();
    places = new int[transactions.size()];
    Arrays.fill(places, NOWHERE);
    isOnPath = new boolean[transactions.size()];
    order = new int[transactions.size()];
    causes = new int[transactions.size()];
    store =
        transactions.areLists()
            ? new ListStoreState(transactions)
            : new RegisterStoreState(transactions);
  }

  /**
   * The transactions in an order that is likely to be strictly serializable, without those of
   * unknown outcome that nobody saw; empty if none was found.
   */
  public static Optional<int[]> search(Transactions transactions) {
    SerialOrderSearch search = new SerialOrderSearch(transactions);
    return search.isFound()
        ? Optional.of(Arrays.copyOf(search.order, search.size))
        : Optional.empty();
  }

  private boolean isFound() {
    long undoneMax = UNDONE_MIN + (long) UNDONE_MAX * byCompletion.length;
    int next = 0;
    int farthest = 0;
    int changes = 0;
    while (next < byCompletion.length) {
      int transaction = byCompletion[next];
      if (places[transaction] != NOWHERE || isPlaced(transaction, next)) {
        next++;
        if (next > farthest) {
          farthest = next;
          changes = 0;
        }
      } else if (changes++ < CHANGES_MAX && undone < undoneMax && isChanged()) {
        next = size == 0 ? 0 : Math.min(next, causes[size - 1]);
      } else {
        return false;
      }
    }
    return true;
  }

  /** Places a transaction after those that it needs; if that fails, the path shows why. */
  private boolean isPlaced(int last, int cause) {
    int now = transactions.completed(last);
    depth = 0;
    push(last);
    while (depth > 0) {
      int transaction = path[depth - 1];
      int blocker = learned.blocker(transaction, places);
      if (blocker < 0) {
        blocker = store.blocker(transaction, now);
      }
      if (blocker == StoreState.READY) {
        depth--;
        isOnPath[transaction] = false;
        store.apply(transaction);
        places[transaction] = size;
        causes[size] = cause;
        order[size++] = transaction;
      } else if (blocker == StoreState.IMPOSSIBLE) {
        return false;
      } else {
        boolean isPossible =
            !isOnPath[blocker]
                && transactions.invoked(blocker) < now
                && !transactions.isAborted(blocker);
        push(blocker);
        if (!isPossible) {
          return false;
        }
      }
    }
    return true;
  }

  private void push(int transaction) {
    if (depth == path.length) {
      path = Arrays.copyOf(path, 2 * depth);
    }
    path[depth++] = transaction;
    isOnPath[transaction] = true;
  }

  /**
   * Changes one of the choices that led to a failure, and takes back the transactions that were
   * placed since then; returns false if there was no choice.
   */
  private boolean isChanged() {
    for (int at = startOfCycle(); at < depth - 1; at++) {
      int other = store.alternative(path[at], path[at + 1]);
      learned.propose(path[at], path[at + 1], other, other < 0 ? NOWHERE : places[other]);
    }
    while (depth > 0) {
      isOnPath[path[--depth]] = false;
    }
    int place = learned.choose();
    while (place >= 0 && size > place) {
      int last = order[--size];
      places[last] = NOWHERE;
      undone++;
      store.undo(last);
    }
    return place != LearnedOrder.NO_CHOICE;
  }

  /** The index in the path where a cycle begins; 0 if the path has none. */
  private int startOfCycle() {
    int from = Math.max(0, depth - 2);
    while (from > 0 && path[from] != path[depth - 1]) {
      from--;
    }
    return from;
  }
}
