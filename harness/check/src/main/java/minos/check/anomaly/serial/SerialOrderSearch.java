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
  /** The search gives up after backtracking this often without progress. */
  private static final int FUTILE_BACKTRACKS_MAX = 1000;

  /**
   * How many placements may be undone per committed transaction, in addition to {@link
   * #BASE_UNDOS}.
   */
  private static final int UNDOS_PER_TRANSACTION = 2;

  private static final int BASE_UNDOS = 100_000;

  private static final int UNPLACED = -1;

  private final Transactions transactions;
  private final StoreState store;

  /** Constraints "a before b", learned at dead ends. */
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

  private int stackSize;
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
     * @param now the position in the history of the completion being processed
     */
    int blocker(int transaction, int now);

    /** Runs a transaction. */
    void apply(int transaction);

    /**
     * Returns an already placed transaction that could be moved behind {@code transaction} to
     * unblock it; {@link #IMPOSSIBLE} if none.
     */
    int alternative(int transaction, int blocker);

    /** Undoes the last applied transaction. */
    void undo(int transaction);
  }

  private SerialOrderSearch(Transactions transactions) {
    this.transactions = transactions;
    byCompletion = transactions.committedInCompletionOrder();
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
   * found. Omits transactions of unknown outcome whose writes nobody read.
   */
  public static Optional<int[]> search(Transactions transactions) {
    SerialOrderSearch search = new SerialOrderSearch(transactions);
    return search.tryPlaceAll()
        ? Optional.of(Arrays.copyOf(search.order, search.placedCount))
        : Optional.empty();
  }

  private boolean tryPlaceAll() {
    long maxUndos = BASE_UNDOS + (long) UNDOS_PER_TRANSACTION * byCompletion.length;
    int completionIndex = 0;
    int farthest = 0;
    int futileBacktracks = 0;
    while (completionIndex < byCompletion.length) {
      int transaction = byCompletion[completionIndex];
      if (positions[transaction] != UNPLACED || tryPlace(transaction, completionIndex)) {
        completionIndex++;
        if (completionIndex > farthest) {
          farthest = completionIndex;
          futileBacktracks = 0;
        }
        continue;
      }
      boolean hasBudget = futileBacktracks < FUTILE_BACKTRACKS_MAX && undoCount < maxUndos;
      if (!hasBudget || !tryBacktrack()) {
        return false;
      }
      futileBacktracks++;
      // Resume where the last remaining placement was made.
      completionIndex =
          placedCount == 0 ? 0 : Math.min(completionIndex, completionIndices[placedCount - 1]);
    }
    return true;
  }

  /**
   * Places a transaction after its blockers. On failure, {@link #blockerStack} holds the chain of
   * blockers.
   */
  private boolean tryPlace(int completedTxn, int completionIndex) {
    int now = transactions.completedAt(completedTxn);
    stackSize = 0;
    push(completedTxn);
    while (stackSize > 0) {
      int transaction = blockerStack[stackSize - 1];
      int blocker = constraints.unplacedPredecessor(transaction, positions);
      if (blocker < 0) {
        blocker = store.blocker(transaction, now);
      }
      if (blocker == StoreState.READY) {
        stackSize--;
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
        push(blocker); // even on failure: tryBacktrack needs the whole chain
        if (!canPlaceBlocker) {
          return false;
        }
      }
    }
    return true;
  }

  private void push(int transaction) {
    if (stackSize == blockerStack.length) {
      blockerStack = Arrays.copyOf(blockerStack, 2 * stackSize);
    }
    blockerStack[stackSize++] = transaction;
    isOnStack[transaction] = true;
  }

  /**
   * Changes one choice that led to a failure, and undoes all later placements; returns false if
   * there was no choice.
   */
  private boolean tryBacktrack() {
    for (int at = startOfCycle(); at < stackSize - 1; at++) {
      int alternative = store.alternative(blockerStack[at], blockerStack[at + 1]);
      constraints.proposeReordering(
          blockerStack[at],
          blockerStack[at + 1],
          alternative,
          alternative < 0 ? UNPLACED : positions[alternative]);
    }
    while (stackSize > 0) {
      isOnStack[blockerStack[--stackSize]] = false;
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
    int from = Math.max(0, stackSize - 2);
    while (from > 0 && blockerStack[from] != blockerStack[stackSize - 1]) {
      from--;
    }
    return from;
  }
}
