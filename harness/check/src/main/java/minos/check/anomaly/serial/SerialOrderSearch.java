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
   * For each position in the order, how far the search had come in {@link #byCompletion} when it
   * filled that position.
   */
  private final int[] completionIndices;

  /** A stack of transactions to be placed; each blocks the one below it. */
  private int[] blockerStack = new int[64];

  private int depth;
  private final boolean[] isOnStack;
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
    isOnStack = new boolean[transactions.size()];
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
    int changesWithoutProgress = 0;
    while (next < byCompletion.length) {
      int transaction = byCompletion[next];
      if (positions[transaction] != UNPLACED || tryPlace(transaction, next)) {
        next++;
        if (next > farthest) {
          farthest = next;
          changesWithoutProgress = 0;
        }
        continue;
      }
      boolean hasBudget = changesWithoutProgress < CHANGES_MAX && undoCount < maxUndos;
      if (!hasBudget || !tryBacktrack()) {
        return false;
      }
      changesWithoutProgress++;
      // Resume where the last remaining placement was made.
      next = placedCount == 0 ? 0 : Math.min(next, completionIndices[placedCount - 1]);
    }
    return true;
  }

  /**
   * Places a transaction after its blockers. On failure, {@link #blockerStack} holds the chain of
   * blockers.
   */
  private boolean tryPlace(int completedTxn, int completionIndex) {
    int now = transactions.completedAt(completedTxn);
    depth = 0;
    push(completedTxn);
    while (depth > 0) {
      int transaction = blockerStack[depth - 1];
      int blocker = constraints.blocker(transaction, positions);
      if (blocker < 0) {
        blocker = store.blocker(transaction, now);
      }
      if (blocker == StoreState.READY) {
        depth--;
        isOnStack[transaction] = false;
        store.apply(transaction);
        positions[transaction] = placedCount;
        completionIndices[placedCount] = completionIndex;
        order[placedCount++] = transaction;
      } else if (blocker == StoreState.IMPOSSIBLE) {
        return false;
      } else {
        boolean canPlaceBlocker =
            !isOnStack[blocker]
                && transactions.invokedAt(blocker) < now
                && !transactions.isAborted(blocker);
        push(blocker);
        if (!canPlaceBlocker) {
          return false;
        }
      }
    }
    return true;
  }

  private void push(int transaction) {
    if (depth == blockerStack.length) {
      blockerStack = Arrays.copyOf(blockerStack, 2 * depth);
    }
    blockerStack[depth++] = transaction;
    isOnStack[transaction] = true;
  }

  /**
   * Changes one choice that led to a failure, and undoes all later placements; returns false if
   * there was no choice.
   */
  private boolean tryBacktrack() {
    for (int at = startOfCycle(); at < depth - 1; at++) {
      int alternative = store.alternative(blockerStack[at], blockerStack[at + 1]);
      constraints.propose(
          blockerStack[at],
          blockerStack[at + 1],
          alternative,
          alternative < 0 ? UNPLACED : positions[alternative]);
    }
    while (depth > 0) {
      isOnStack[blockerStack[--depth]] = false;
    }
    int rebuildFrom = constraints.applyProposal();
    while (rebuildFrom >= 0 && placedCount > rebuildFrom) {
      int last = order[--placedCount];
      positions[last] = UNPLACED;
      undoCount++;
      store.undo(last);
    }
    return rebuildFrom != LearnedOrder.NO_PROPOSAL;
  }

  /** The index in the stack where a cycle of blockers begins; 0 if there is none. */
  private int startOfCycle() {
    int from = Math.max(0, depth - 2);
    while (from > 0 && blockerStack[from] != blockerStack[depth - 1]) {
      from--;
    }
    return from;
  }
}
