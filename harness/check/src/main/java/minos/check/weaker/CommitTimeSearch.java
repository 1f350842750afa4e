package minos.check.weaker;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A heuristic search for a sequentially consistent order. It assumes a realistic store: updates
 * commit between invocation and completion, and only reads lag. The search guesses the commit
 * times. If an operation is illegal when it completes, the search undoes the last updates of that
 * operation's object and guesses again. After many such dead ends, the search lets operations take
 * effect after their completion.
 *
 * <p>Wrong guesses are thus caught early, and guesses for other objects are kept. The search cannot
 * prove a violation.
 */
final class CommitTimeSearch<S> {
  /**
   * After this many dead ends without progress, each further one adds one event of slack: the time
   * by which an operation may take effect after its completion.
   */
  private static final int DEAD_ENDS_BEFORE_SLACK = 300;

  private final OperationsByProcess<S> history;
  private final Interleaving<S> order;
  private final SplittableRandom random = new SplittableRandom(0);

  /** The guessed commit time of each update. All times are positions among the history's events. */
  private final Map<Integer, Integer> commitTimes = new HashMap<>();

  private int maxOkCount;
  private int deadEnds;

  CommitTimeSearch(OperationsByProcess<S> history) {
    this.history = history;
    order = new Interleaving<>(history);
  }

  /** Runs the given number of steps; returns true if an order was found. */
  boolean run(int steps) {
    for (int step = 0; step < steps; step++) {
      order.addLegalReads();
      int[] nextOkOps = order.nextOkOperations();
      if (nextOkOps.length == 0) {
        return true;
      }
      int firstToComplete = nextOkOps[0];
      for (int next : nextOkOps) {
        if (history.completedAt(next) < history.completedAt(firstToComplete)) {
          firstToComplete = next;
        }
      }
      int now = history.completedAt(firstToComplete);
      int process = chooseProcess(nextOkOps, now, /* slack= */ 0);
      if (process == Interleaving.NONE && deadEnds > DEAD_ENDS_BEFORE_SLACK) {
        process = chooseProcess(nextOkOps, now, /* slack= */ deadEnds - DEAD_ENDS_BEFORE_SLACK);
      }
      if (process == Interleaving.NONE) {
        boolean picksAtRandom = random.nextInt(4) == 0;
        backtrack(picksAtRandom ? nextOkOps[random.nextInt(nextOkOps.length)] : firstToComplete);
      } else {
        order.appendNextOperationOf(process);
      }
    }
    return false;
  }

  /**
   * Picks the process whose update comes next.
   *
   * @param nextOkOps each process's next operation, if it completed ok
   * @param now the earliest completion among the operations that are not in the order yet
   * @param slack the allowed lateness, in events
   */
  private int chooseProcess(int[] nextOkOps, int now, int slack) {
    int chosen = Interleaving.NONE;
    int earliest = Integer.MAX_VALUE;
    for (int process = 0; process < history.operationsOfEachProcess().size(); process++) {
      int update = order.nextOperationOf(process);
      if (update != Interleaving.NONE
          && history.invokedAt(update) - slack < now
          && order.isLegalNext(update)) {
        int commitTime =
            history.isOk(update) ? commitTime(update) : commitTimeOfCrashed(update, nextOkOps);
        if (commitTime < earliest && order.delayCausedBy(update) <= slack) {
          earliest = commitTime;
          chosen = process;
        }
      }
    }
    return chosen;
  }

  private int commitTime(int update) {
    return commitTimes.computeIfAbsent(
        update, unused -> random.nextInt(history.invokedAt(update), history.completedAt(update)));
  }

  /**
   * A crashed update (of unknown outcome) commits as late as possible: when an operation that needs
   * it completes.
   */
  private int commitTimeOfCrashed(int update, int[] nextOkOps) {
    int commitTime = commitTimes.getOrDefault(update, Integer.MAX_VALUE);
    int state = order.stateAfter(update);
    for (int waiting : nextOkOps) {
      if (history.object(waiting) == history.object(update)
          && history.completedAt(waiting) < commitTime
          && becomesLegalIn(state, waiting)) {
        commitTime = history.completedAt(waiting);
      }
    }
    return commitTime;
  }

  private boolean becomesLegalIn(int state, int operation) {
    return !order.isLegalNext(operation) && order.stateAfter(state, operation) != Interleaving.NONE;
  }

  /** Undoes the last updates of an operation's object: usually a few, occasionally many. */
  private void backtrack(int stuckOperation) {
    boolean madeProgress = order.okCount() > maxOkCount;
    deadEnds = madeProgress ? 1 : deadEnds + 1;
    maxOkCount = Math.max(maxOkCount, order.okCount());
    int object = history.object(stuckOperation);
    int undoScale = Integer.lowestOneBit(deadEnds); // 1, 2, 1, 4, 1, 2, 1, 8, ...
    int updatesToUndo = 1 + random.nextInt(2 * undoScale + 2);
    int keptLength = order.size();
    for (int position = keptLength - 1; position >= 0 && updatesToUndo > 0; position--) {
      int operation = order.operationAt(position);
      if (history.object(operation) == object && !history.onlyReads(operation)) {
        resetGuess(operation);
        keptLength = position;
        updatesToUndo--;
      }
    }
    for (int process = 0; process < history.operationsOfEachProcess().size(); process++) {
      int next = order.nextOperationOf(process);
      if (next != Interleaving.NONE && history.object(next) == object) {
        resetGuess(next);
      }
    }
    order.undoToLength(keptLength);
  }

  /**
   * Forgets the guess. Half of the time, a crashed update then commits soon after its invocation.
   */
  private void resetGuess(int update) {
    commitTimes.remove(update);
    if (!history.isOk(update) && random.nextBoolean()) {
      commitTimes.put(
          update,
          history.invokedAt(update) + random.nextInt(2 * history.operationsOfEachProcess().size()));
    }
  }

  /** The most ok operations in any legal prefix found. */
  int maxOkCount() {
    return Math.max(maxOkCount, order.okCount());
  }
}
