package minos.check.search;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.check.calls.Calls;
import minos.check.calls.StateTransitions;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization of an object that is no register. Unlike {@link GoalDirectedSearch},
 * it has no register values to guide it. A <em>configuration</em> is a model state plus the calls
 * that have taken effect, and identical calls form a <em>kind</em>; see {@link SearchMoves}.
 *
 * <p>Crashed calls (unknown outcome) stay available to the end, so plain DFS would try all their
 * subsets at each dead end. This search instead expands the configuration with the best score: its
 * position in the history minus a penalty per crashed call used. At a dead end, it first reorders
 * the last few calls, then tries one crashed call, then two.
 */
final class BestFirstSearch {
  /**
   * Penalties, measured in events. A recent crash costs less than an old one, because most calls
   * that time out take effect soon or never.
   */
  private static final int RECENT_CRASH_PENALTY = 8;

  private static final int OLD_CRASH_PENALTY = 48;

  /**
   * The penalty for each open call that the search skips in favor of one that returns later. It
   * makes the search try single swaps at recent returns before all permutations at the last return.
   */
  private static final int REORDER_PENALTY = 8;

  /** The maximum age, in events, of a recently crashed call. */
  private static final int RECENT_EVENTS = 128;

  private static final long TASK_BYTES = 48;

  private final Calls calls;
  private final StateTransitions transitions;
  private final SearchMoves moves;
  private final SearchBudget budget;
  private final SearchConfigurationSet seen;
  private final long[] current;

  /** The states that were possible before the return at {@link #furthestReturn}. */
  private Set<Integer> statesAtFurthest = new HashSet<>();

  /** The index of the current event in {@code calls.events()}. */
  private int position;

  /** The position of the furthest return at which the search has been stuck. */
  private int furthestReturn = -1;

  /**
   * The tasks, in a stack for each priority. The index is the distance from the highest possible
   * priority. Most tasks are never tried, so a heap would sort them in vain.
   */
  private @Nullable Task[] tasks;

  private int taskCount;

  /** No stack before this one has a task. */
  private int firstStack;

  /** The groups of calls to try, in order. */
  private enum CallGroup {
    OPEN(0),
    RECENTLY_CRASHED(RECENT_CRASH_PENALTY),
    LONG_CRASHED(OLD_CRASH_PENALTY);

    private final int penalty;

    CallGroup(int penalty) {
      this.penalty = penalty;
    }
  }

  /**
   * The untried choices of a configuration.
   *
   * @param entry the configuration's index in {@link #seen}
   * @param from the index of the first call to try
   * @param score the position minus all crash penalties, including the penalty for this choice
   * @param reorderCost the reorder penalties since the search last made progress
   * @param older the next task of the same priority
   */
  private record Task(
      int entry,
      int position,
      CallGroup callGroup,
      int from,
      int score,
      int reorderCost,
      @Nullable Task older) {}

  BestFirstSearch(SearchMoves moves, SearchBudget budget) {
    this.calls = moves.calls();
    this.transitions = moves.transitions();
    this.moves = moves;
    this.budget = budget;
    this.seen = moves.newConfigurationSet();
    this.current = moves.initialConfiguration();
    this.tasks = new Task[calls.events().length + OLD_CRASH_PENALTY];
    this.firstStack = tasks.length;
  }

  /** Queues choices at the current position. */
  private void addTask(int entry, CallGroup callGroup, int from, int score, int reorderCost) {
    int stack = calls.events().length - score + reorderCost;
    if (stack >= tasks.length) {
      tasks = Arrays.copyOf(tasks, 2 * stack);
    }
    tasks[stack] = new Task(entry, position, callGroup, from, score, reorderCost, tasks[stack]);
    firstStack = Math.min(firstStack, stack);
    taskCount++;
  }

  private Task removeBestTask() {
    while (tasks[firstStack] == null) {
      firstStack++;
    }
    Task task = Objects.requireNonNull(tasks[firstStack]);
    tasks[firstStack] = task.older();
    taskCount--;
    return task;
  }

  /** Returns the order that was found; empty if there is none, or if time or memory ran out. */
  static Optional<int[]> findOrder(Calls calls, StateTransitions transitions, SearchBudget budget) {
    SearchMoves moves =
        new SearchMoves(calls, transitions, new SearchPaths(), SearchOptimizations.ALL);
    BestFirstSearch search = new BestFirstSearch(moves, budget);
    SearchResult result = search.searchFrom(List.of(ResumeState.quiescent(transitions.initial())));
    return result instanceof SearchResult.Linearizable
        ? Optional.of(moves.orderLeadingTo(search.current))
        : Optional.empty();
  }

  SearchResult searchFrom(List<ResumeState> starts) {
    List<long[]> startConfigurations =
        starts.stream()
            .flatMap(start -> new SearchResumption(moves).configurationsOf(start).stream())
            .toList();
    int firstReturn = nextReturn(0);
    for (long[] start : startConfigurations) {
      System.arraycopy(start, 0, current, 0, current.length);
      if (tryAdvanceToEnd(firstReturn, /* crashPenalty= */ 0, /* reorderCost= */ 0)) {
        return new SearchResult.Linearizable();
      }
    }
    while (taskCount > 0) {
      seen.chargeTo(budget);
      if (!budget.trySpendStep()
          || !budget.fitsInMemory(seen.bytes() + moves.estimatedBytes() + TASK_BYTES * taskCount)) {
        int returnedCount =
            (int) Arrays.stream(calls.events(), 0, furthestReturn).filter(Calls::isReturn).count();
        return new SearchResult.OutOfBudget(calls.callAt(furthestReturn), returnedCount);
      }
      Task task = removeBestTask();
      if (!seen.isLive(task.entry())) {
        continue; // A better configuration has replaced this one.
      }
      boolean hasLinearizedCall = tryNextChoice(task);
      int crashPenalty = task.position() - task.score();
      if (hasLinearizedCall && tryAdvanceToEnd(position, crashPenalty, task.reorderCost())) {
        return new SearchResult.Linearizable();
      }
    }
    BitSet states = new BitSet();
    statesAtFurthest.forEach(states::set);
    return new SearchResult.NotLinearizable(
        calls.callAt(furthestReturn), FrontierSearch.describe(states, transitions));
  }

  /**
   * Advances over returns as far as possible, and queues a task wherever there is a choice. Returns
   * true at the end of the history.
   */
  private boolean tryAdvanceToEnd(int from, int crashPenalty, int reorderCost) {
    for (int at = from; at < calls.events().length; at = nextReturn(at + 1)) {
      goTo(at);
      moves.normalize(current);
      boolean mayReturn = moves.mayReturn(current);
      if (!mayReturn || moves.canLinearizeReturningWrite(current)) {
        int entry = seen.addAt(current, at);
        if (entry == SearchConfigurationSet.DOMINATED) {
          return false;
        }
        int score = at - crashPenalty;
        boolean isProgress = at > furthestReturn;
        int cost = isProgress ? 0 : reorderCost;
        addTask(entry, CallGroup.OPEN, /* from= */ 0, score, cost);
      }
      if (!mayReturn) {
        noteDeadEnd();
        return false;
      }
      moves.applyReturn(current);
    }
    return true;
  }

  private void noteDeadEnd() {
    if (position > furthestReturn) {
      furthestReturn = position;
      statesAtFurthest = new HashSet<>(); // Clearing would take as long as the largest set did.
    }
    if (position == furthestReturn) {
      statesAtFurthest.add(SearchMoves.state(current));
    }
  }

  /**
   * Applies the task's next choice to {@link #current}, and queues a task for the remaining
   * choices; false if no choice is left.
   */
  private boolean tryNextChoice(Task task) {
    goTo(task.position());
    seen.copyTo(task.entry(), current);
    current[0] = seen.state(task.entry()); // Drops the position that addAt packed into this word.
    CallGroup callGroup = task.callGroup();
    int candidateCount =
        callGroup == CallGroup.OPEN
            ? moves.openCalls().size()
            : moves.crashedCalls().candidateCount();
    for (int i = task.from(); i < candidateCount; i++) {
      // Crashed calls are tried from the last candidate to the first.
      boolean isLinearized =
          callGroup == CallGroup.OPEN
              ? tryOpenCall(i)
              : tryCrashedCall(candidateCount - 1 - i, callGroup);
      if (isLinearized) {
        int reorderCost = task.reorderCost() + (callGroup == CallGroup.OPEN ? REORDER_PENALTY : 0);
        addTask(task.entry(), callGroup, i + 1, task.score(), reorderCost);
        return true;
      }
    }
    if (callGroup != CallGroup.LONG_CRASHED && moves.crashedCalls().candidateCount() > 0) {
      CallGroup next =
          callGroup == CallGroup.OPEN ? CallGroup.RECENTLY_CRASHED : CallGroup.LONG_CRASHED;
      int scoreBeforeChoice = task.score() + callGroup.penalty;
      int score = scoreBeforeChoice - next.penalty;
      addTask(task.entry(), next, /* from= */ 0, score, task.reorderCost());
    }
    return false;
  }

  private boolean tryOpenCall(int openIndex) {
    int kind = moves.openCalls().kind(openIndex);
    if (moves.isEagerRead(kind) || !moves.isNextAmongIdenticalCalls(current, openIndex)) {
      return false;
    }
    int state = transitions.step(SearchMoves.state(current), kind);
    if (state == StateTransitions.ILLEGAL) {
      return false;
    }
    moves.linearize(current, openIndex, state);
    return true;
  }

  private boolean tryCrashedCall(int candidateIndex, CallGroup callGroup) {
    int kind = moves.crashedCalls().candidateKind(candidateIndex);
    int ageInEvents =
        moves.openCalls().returnPosition(OpenCalls.RETURNING)
            - calls.invoked()[moves.crashedCalls().lastInvoked(kind)];
    CallGroup groupByAge =
        ageInEvents <= RECENT_EVENTS ? CallGroup.RECENTLY_CRASHED : CallGroup.LONG_CRASHED;
    if (groupByAge != callGroup || !moves.canLinearizeCrashed(current, kind)) {
      return false;
    }
    int state = transitions.step(SearchMoves.state(current), kind);
    if (state == StateTransitions.ILLEGAL || state == SearchMoves.state(current)) {
      return false;
    }
    moves.linearizeCrashed(current, kind, state);
    return true;
  }

  private int nextReturn(int from) {
    int at = from;
    while (at < calls.events().length && calls.isInvocationAt(at)) {
      at++;
    }
    return at;
  }

  /** Updates the open calls to match the return at the given position. */
  private void goTo(int target) {
    if (target < position) {
      moves.rewind(position, target);
    }
    for (int at = position; at < target; at++) {
      if (calls.isInvocationAt(at)) {
        moves.invoke(calls.callAt(at));
      } else {
        moves.openCalls().removeReturningCall();
      }
    }
    if (target != position) {
      moves.prepareReturn(calls.callAt(target));
      position = target;
    }
  }
}
