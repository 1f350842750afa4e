package minos.check.anomaly.serial;

import java.util.Arrays;
import java.util.Optional;
import minos.check.anomaly.transaction.Transactions;

/**
 * Looks for a serial order of all transactions that respects real time. When a transaction
 * completes, it is placed (appended to the order), after any transactions that must precede it. At
 * a dead end, the search reverses an earlier choice.
 *
 * <p>Takes linear time and succeeds for typical databases. Other histories need {@link
 * minos.check.anomaly.dependency.DependencyFinder}.
 */
public final class SerialOrderSearch {
  /** The search gives up after changing this many choices without progress. */
  private static final int CHANGES_MAX = 1000;

  /**
   * How many placements may be undone per committed transaction, in addition to {@link
   * #BASE_UNDOS}.
   */
  private static final int UNDOS_PER_TRANSACTION = 2;

  private static final int BASE_UNDOS = 100_000;

  private static final int UNPLACED = -1;

  private final Transactions transactions;
  private final StoreState store;
  private final LearnedOrder constraints = new LearnedOrder();

  /** The committed transactions in order of completion. */
  private final int[] byCompletion;

  private final int[] order;
  private int placedCount;

  /** The position of each transaction in the order; {@link #UNPLACED} if it has none. */
  private final int[] positions;

  /**
   * For each position in the order, how far the search had come in {@link #byCompletion} when it filled that position.
   */
  private final int[] completionIndices;

  /** A stack of transactions to be placed; each blocks the one below it. */
  private int[] path = new int[64];

  private int depth;
  private final boolean[] isOnPath;
  private long undoCount;

  /** The state of all keys after the transactions that are already placed. */
  interface StoreState {
    int READY = -1;
    int IMPOSSIBLE = -2;

    /**
     * Returns a transaction that must be placed first, {@link #READY} if nothing blocks, or {@link
     * #IMPOSSIBLE} at a dead end.
     *
     * @param now the latest event so far
     */
    int blocker(int transaction, int now);

    /** Runs a transaction. */
    void apply(int transaction);

    /**
     * Returns a placed transaction that could move after {@code transaction} to unblock it; {@link
     * #IMPOSSIBLE} if none.
     */
    int alternative(int transaction, int blocker);

    /** Undoes the last applied transaction. */
    void undo(int transaction);
  }

  private SerialOrderSearch(Transactions transactions) {
    this.transactions = transactions;
    byCompletion = transactions.byCompletion();
    positions = new int[transactions.size()];
    Arrays.fill(positions, UNPLACED);
    isOnPath = new boolean[transactions.size()];
    order = new int[transactions.size()];
    completionIndices = new int[transactions.size()];
    store =
        transactions.hasListValues()
            ? new ListStoreState(transactions)
            : new RegisterStoreState(transactions);
  }

  /**
   * Returns a candidate strict-serializable order, which the caller must verify; empty if none was
   * found. Omits unobserved transactions of unknown outcome.
   */
  public static Optional<int[]> search(Transactions transactions) {
    SerialOrderSearch search = new SerialOrderSearch(transactions);
    return search.tryPlaceAll()
        ? Optional.of(Arrays.copyOf(search.order, search.placedCount))
        : Optional.empty();
  }

  private boolean tryPlaceAll() {
    long maxUndos = BASE_UNDOS + (long) UNDOS_PER_TRANSACTION * byCompletion.length;
    int next = 0;
    int farthest = 0;
    int changes = 0;
    while (next < byCompletion.length) {
      int transaction = byCompletion[next];
      if (positions[transaction] != UNPLACED || tryPlace(transaction, next)) {
        next++;
        if (next > farthest) {
          farthest = next;
          changes = 0;
        }
      continue;
      }
      boolean hasBudget = changes < CHANGES_MAX && undoCount < maxUndos;
      if (!hasBudget || !backtrack()) {
        return false;
      }
      changes++;
      // Resume where the last remaining placement was made.
      next = placedCount == 0 ? 0 : Math.min(next, completionIndices[placedCount - 1]);
    }
    return true;
  }

  /**
   * Places a transaction after its blockers. On failure, {@link #path} holds the chain of blockers.
   */
  private boolean tryPlace(int last, int completionIndex) {
    int now = transactions.completedAt(last);
    depth = 0;
    push(last);
    while (depth > 0) {
      int transaction = path[depth - 1];
      int blocker = constraints.blocker(transaction, positions);
      if (blocker < 0) {
        blocker = store.blocker(transaction, now);
      }
      if (blocker == StoreState.READY) {
        depth--;
        isOnPath[transaction] = false;
        store.apply(transaction);
        positions[transaction] = placedCount;
        completionIndices[placedCount] = completionIndex;
        order[placedCount++] = transaction;
      } else if (blocker == StoreState.IMPOSSIBLE) {
        return false;
      } else {
        boolean isPossible =
            !isOnPath[blocker]
                && transactions.invokedAt(blocker) < now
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
   * Changes one choice that led to a failure, and undoes all later placements; returns false if
   * there was no choice.
   */
  private boolean backtrack() {
    for (int at = startOfCycle(); at < depth - 1; at++) {
      int other = store.alternative(path[at], path[at + 1]);
      constraints.propose(path[at], path[at + 1], other, other < 0 ? UNPLACED : positions[other]);
    }
    while (depth > 0) {
      isOnPath[path[--depth]] = false;
    }
    int position = constraints.applyProposal();
    while (position >= 0 && placedCount > position) {
      int last = order[--placedCount];
      positions[last] = UNPLACED;
      undoCount++;
      store.undo(last);
    }
    return position != LearnedOrder.NO_CHOICE;
  }

  /** The index in the stack where a cycle of blockers begins; 0 if there is none. */
  private int startOfCycle() {
    int from = Math.max(0, depth - 2);
    while (from > 0 && path[from] != path[depth - 1]) {
      from--;
    }
    return from;
  }
}
