package minos.check.weaker;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Looks for a sequentially consistent order in the way in which stores produce one: each update
 * takes effect at some moment while it runs, and only reads lag behind. The search guesses these
 * moments. When an operation is about to end and does not fit, the search undoes the last updates
 * of that object and guesses again. If that fails often, it lets operations take effect later.
 *
 * <p>So a wrong guess shows soon, and is undone without a change to the other objects. The search
 * cannot show that there is no order.
 */
final class CommitTimeSearch<S> {
  /**
   * After this many failures without progress, each further failure lets operations be one more
   * event late.
   */
  private static final int FAILURES_BEFORE_SLACK = 300;

  private final OperationsByProcess<S> history;
  private final Interleaving<S> order;
  private final SplittableRandom random = new SplittableRandom(0);

  /** For each update, the event at which it is taken to happen. */
  private final Map<Integer, Integer> commitTimes = new HashMap<>();

  private int furthest;
  private int failures;

  CommitTimeSearch(OperationsByProcess<S> history) {
    this.history = history;
    order = new Interleaving<>(history);
  }

  /** Runs the given number of steps; returns true if an order was found. */
  boolean run(int steps) {
    for (int step = 0; step < steps; step++) {
      order.addReads();
      int[] required = order.nextRequired();
      if (required.length == 0) {
        return true;
      }
      int due = required[0];
      for (int next : required) {
        due = history.ended(next) < history.ended(due) ? next : due;
      }
      int process = choose(required, history.ended(due), 0);
      if (process == Interleaving.NONE && failures > FAILURES_BEFORE_SLACK) {
        process = choose(required, history.ended(due), failures - FAILURES_BEFORE_SLACK);
      }
      if (process == Interleaving.NONE) {
        backtrack(random.nextInt(4) > 0 ? due : required[random.nextInt(required.length)]);
      } else {
        order.add(process);
      }
    }
    return false;
  }

  /**
   * The process whose update comes next.
   *
   * @param now the event at which the first operation ends that is not in the order yet
   * @param slack for how many events operations may be late
   */
  private int choose(int[] required, int now, int slack) {
    int chosen = Interleaving.NONE;
    int earliest = Integer.MAX_VALUE;
    for (int process = 0; process < history.byProcess().size(); process++) {
      int update = order.next(process);
      if (update != Interleaving.NONE
          && history.began(update) - slack < now
          && order.fits(update)) {
        int commitTime =
            history.isOk(update) ? commitTime(update) : commitTimeOfUnknown(update, required);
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
        update, unused -> random.nextInt(history.began(update), history.ended(update)));
  }

  /** An update of unknown outcome happens when another operation needs it, at the last moment. */
  private int commitTimeOfUnknown(int update, int[] required) {
    int commitTime = commitTimes.getOrDefault(update, Integer.MAX_VALUE);
    int state = order.stateAfter(update);
    for (int waiting : required) {
      if (history.object(waiting) == history.object(update)
          && history.ended(waiting) < commitTime
          && !order.fits(waiting)
          && order.stateAfter(state, waiting) != Interleaving.NONE) {
        commitTime = history.ended(waiting);
      }
    }
    return commitTime;
  }

  /** Undoes the last updates of an operation's object: usually a few, occasionally many. */
  private void backtrack(int stuck) {
    failures = order.okCount() > furthest ? 1 : failures + 1;
    furthest = Math.max(furthest, order.okCount());
    int object = history.object(stuck);
    int updatesToUndo = 1 + random.nextInt(2 * Integer.lowestOneBit(failures) + 2);
    int size = order.size();
    for (int place = size - 1; place >= 0 && updatesToUndo > 0; place--) {
      int operation = order.at(place);
      if (history.object(operation) == object && !history.onlyReads(operation)) {
        resetGuess(operation);
        size = place;
        updatesToUndo--;
      }
    }
    for (int process = 0; process < history.byProcess().size(); process++) {
      int next = order.next(process);
      if (next != Interleaving.NONE && history.object(next) == object) {
        resetGuess(next);
      }
    }
    order.shrinkTo(size);
  }

  private void resetGuess(int update) {
    commitTimes.remove(update);
    if (!history.isOk(update) && random.nextBoolean()) {
      commitTimes.put(
          update, history.began(update) + random.nextInt(2 * history.byProcess().size()));
    }
  }

  /** The largest number of ok operations that the search could put in order. */
  int furthest() {
    return Math.max(furthest, order.okCount());
  }
}
