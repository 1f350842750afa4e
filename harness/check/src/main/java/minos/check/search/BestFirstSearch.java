package minos.check.search;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import minos.check.calls.Calls;
import minos.check.calls.StateTransitions;

/**
 * Searches for an order with a model of the user, where no values show the way as they do for
 * {@link GoalDirectedSearch}.
 *
 * <p>It goes on with the configuration that has come furthest, less a price for each call of
 * unknown outcome that it has used. Those that never took effect stay available to the end, and a
 * plain depth-first search tries all their subsets at each dead end. This one first tries other
 * orders of the last few calls, then one such call, then two.
 */
final class BestFirstSearch {
  /** Prices, in events. Most calls that time out take effect soon or never. */
  private static final int PRICE_OF_RECENT = 8;

  private static final int PRICE_OF_OLD = 48;

  /** For how many events a call of unknown outcome is recent. */
  private static final int RECENT = 128;

  private static final long TASK_BYTES = 48;

  private final Calls calls;
  private final StateTransitions steps;
  private final SearchMoves moves;
  private final SearchBudget budget;
  private final SearchConfigurationSet seen;
  private final PriorityQueue<Task> tasks = new PriorityQueue<>();
  private final long[] current;

  /** The states that were possible before the return at {@link #furthest}. */
  private final BitSet statesThere = new BitSet();

  private int position;
  private int furthest = -1;
  private int tasksMade;

  /** The calls that a task tries, in the order of a configuration's tasks. */
  private enum Choice {
    OPEN(0),
    RECENTLY_CRASHED(PRICE_OF_RECENT),
    LONG_CRASHED(PRICE_OF_OLD);

    private final int price;

    Choice(int price) {
      this.price = price;
    }
  }

  /**
   * The choices that are left in a configuration.
   *
   * @param entry of the configuration in {@link #seen}
   * @param from the index of the first call to try
   * @param score the position, less the prices so far and that of this choice
   */
  private record Task(int entry, int position, Choice choice, int from, int score, int serial)
      implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
      return score != other.score
          ? Integer.compare(other.score, score)
          : Integer.compare(other.serial, serial);
    }
  }

  BestFirstSearch(SearchMoves moves, SearchBudget budget) {
    this.calls = moves.calls();
    this.steps = moves.steps();
    this.moves = moves;
    this.budget = budget;
    this.seen = moves.configurations();
    this.current = moves.initial();
  }

  /** Returns the order that was found; empty if there is none, or if time or memory ran out. */
  static Optional<int[]> order(Calls calls, StateTransitions steps, SearchBudget budget) {
    SearchMoves moves = new SearchMoves(calls, steps, new SearchPaths(), SearchOptimizations.ALL);
    BestFirstSearch search = new BestFirstSearch(moves, budget);
    return search.from(List.of(ResumeState.idle(steps.initial()))) instanceof SearchResult.Explained
        ? Optional.of(moves.order(search.current))
        : Optional.empty();
  }

  SearchResult from(List<ResumeState> starts) {
    List<long[]> first =
        starts.stream()
            .flatMap(start -> new SearchResumption(moves).configurationsOf(start).stream())
            .toList();
    int firstReturn = nextReturn(0);
    for (long[] start : first) {
      System.arraycopy(start, 0, current, 0, current.length);
      if (advance(firstReturn, 0)) {
        return new SearchResult.Explained();
      }
    }
    while (!tasks.isEmpty()) {
      if (!budget.spend()
          || !budget.fits(seen.bytes() + moves.bytes() + TASK_BYTES * tasks.size())) {
        int returned =
            (int)
                Arrays.stream(calls.events(), 0, furthest)
                    .filter(event -> (event & 1) == 1)
                    .count();
        return new SearchResult.Exhausted(calls.events()[furthest] >> 1, returned);
      }
      Task task = tasks.remove();
      if (seen.has(task.entry())
          && takeNext(task)
          && advance(position, task.position() - task.score())) {
        return new SearchResult.Explained();
      }
    }
    return new SearchResult.Refused(
        calls.events()[furthest] >> 1,
        statesThere.stream().limit(FrontierSearch.POSSIBLE_MAX).mapToObj(steps::describe).toList());
  }

  /**
   * Lets calls return as long as they may, and leaves a task wherever there is a choice. Returns
   * true at the end of the history.
   */
  private boolean advance(int from, int paid) {
    for (int at = from; at < calls.events().length; at = nextReturn(at + 1)) {
      goTo(at);
      moves.normalize(current);
      boolean mayReturn = moves.mayReturn(current);
      if (!mayReturn || moves.mayStillBeDone(current)) {
        int entry = seen.addAt(current, at);
        if (entry < 0) {
          return false;
        }
        tasks.add(new Task(entry, at, Choice.OPEN, 0, at - paid, tasksMade++));
      }
      if (!mayReturn) {
        noteDeadEnd();
        return false;
      }
      moves.settle(current);
    }
    return true;
  }

  private void noteDeadEnd() {
    if (position > furthest) {
      furthest = position;
      statesThere.clear();
    }
    if (position == furthest) {
      statesThere.set(SearchMoves.state(current));
    }
  }

  /**
   * Makes the task's next choice in {@link #current}, and leaves a task for the others; false if it
   * has none.
   */
  private boolean takeNext(Task task) {
    goTo(task.position());
    seen.copyTo(task.entry(), current);
    current[0] = seen.state(task.entry());
    Choice choice = task.choice();
    int count = choice == Choice.OPEN ? moves.open().size() : moves.crashed().worthTrying();
    for (int i = task.from(); i < count; i++) {
      if (choice == Choice.OPEN ? takeOpen(i) : takeCrashed(count - 1 - i, choice)) {
        tasks.add(new Task(task.entry(), position, choice, i + 1, task.score(), tasksMade++));
        return true;
      }
    }
    if (choice != Choice.LONG_CRASHED && moves.crashed().worthTrying() > 0) {
      Choice next = choice == Choice.OPEN ? Choice.RECENTLY_CRASHED : Choice.LONG_CRASHED;
      tasks.add(
          new Task(
              task.entry(),
              position,
              next,
              0,
              task.score() + choice.price - next.price,
              tasksMade++));
    }
    return false;
  }

  private boolean takeOpen(int i) {
    int kind = moves.open().kind(i);
    if (moves.isEager(kind) || !moves.isNext(current, i)) {
      return false;
    }
    int state = steps.step(SearchMoves.state(current), kind);
    if (state != StateTransitions.ILLEGAL) {
      moves.take(current, i, state);
    }
    return state != StateTransitions.ILLEGAL;
  }

  private boolean takeCrashed(int i, Choice choice) {
    int kind = moves.crashed().worthTrying(i);
    int age = moves.open().returned(0) - calls.invoked()[moves.crashed().latest(kind)];
    if ((age <= RECENT) != (choice == Choice.RECENTLY_CRASHED)
        || !moves.isNextCrashed(current, kind)) {
      return false;
    }
    int state = steps.step(SearchMoves.state(current), kind);
    if (state == StateTransitions.ILLEGAL || state == SearchMoves.state(current)) {
      return false;
    }
    moves.takeCrashed(current, kind, state);
    return true;
  }

  private int nextReturn(int from) {
    int at = from;
    while (at < calls.events().length && (calls.events()[at] & 1) == 0) {
      at++;
    }
    return at;
  }

  /** Brings the open calls to the return at a position. */
  private void goTo(int target) {
    if (target < position) {
      moves.rewind(position, target);
    }
    for (int at = position; at < target; at++) {
      if ((calls.events()[at] & 1) == 0) {
        moves.begin(calls.events()[at] >> 1);
      } else {
        moves.open().removeFirst();
      }
    }
    if (target != position) {
      moves.prepare(calls.events()[target] >> 1);
      position = target;
    }
  }
}
