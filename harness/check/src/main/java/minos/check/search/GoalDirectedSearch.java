package minos.check.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.check.search.ChoiceOrder.Style;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth-first for one order that explains all calls; {@link ChoiceOrder} says which
 * choices come first. Dead ends, and configurations dominated by them, are not tried again.
 *
 * <p>A wrong choice often shows only hundreds of events later, after many irrelevant choices.
 * Trying all of these in turn would take forever. So a stuck search goes back a few events and
 * explores all configurations from there, until it is past the obstacle. If none gets past, {@link
 * SingleValueRefutation} may show why.
 *
 * <p>The search gives up after a while, since it may examine far more configurations than {@link
 * FrontierSearch}.
 */
final class GoalDirectedSearch {
  private static final int TRIALS_MIN = 20_000;
  private static final int TRIALS_PER_CALL = 20;

  /** A refutation looks at this many times as many events as the search went back. */
  private static final int REFUTATION_WINDOW_FACTOR = 4;

  /** The limit of a breadth-first search past an obstacle; doubles each time it is not enough. */
  private static final long WINDOW_CONFIGURATIONS = 100_000;

  /** Once the search has been stuck, it tries another choice first at one in this many returns. */
  private static final int SHUFFLE_ONE_IN = 8;

  private final Calls calls;
  private final StateTransitions steps;
  private final SearchBudget budget;
  private final SearchMoves moves;
  private final StallLimits stallLimits;
  private final OpenCalls open;
  private final long[] current;
  private final SearchConfigurationSet seen;
  private final BacktrackStack branches;
  private final @Nullable ValueReachabilityCheck reachability;
  private final ChoiceOrder choiceOrder;
  private final SplittableRandom random = new SplittableRandom(1);
  private int position;

  /** Position of the last return that was reached. */
  private int furthest = -1;

  /** The states that were possible before the return at {@link #furthest}. */
  private final BitSet statesAtFurthest = new BitSet();

  /** Whether the history begins in the model's initial state. */
  private boolean isWholeHistory = true;

  /** How often the search was stuck and continued elsewhere. */
  private int jumps;

  /**
   * Whether the search pruned something that a legal order, or the list of possible states, may
   * need.
   */
  private boolean hasPruned;

  /**
   * When the search counts as stuck.
   *
   * @param steps the number of steps without progress
   * @param events the minimum number of events to go back then; half as many are searched beyond
   *     the obstacle
   */
  record StallLimits(int steps, int events) {
    static final StallLimits DEFAULT = new StallLimits(2_000, 64);
  }

  private GoalDirectedSearch(
      SearchBudget budget, Style style, SearchMoves moves, long[] start, StallLimits stallLimits) {
    this.stallLimits = stallLimits;
    this.calls = moves.calls();
    this.steps = moves.transitions();
    this.budget = budget;
    this.moves = moves;
    open = moves.open();
    current = start;
    seen = moves.newConfigurationSet();
    branches = new BacktrackStack(current.length);
    reachability =
        steps instanceof RegisterTransitions values
            ? new ValueReachabilityCheck(calls, values, moves)
            : null;
    choiceOrder = new ChoiceOrder(moves, branches, style);
  }

  /** Searches for an order; empty if the search gave up. */
  static Optional<SearchResult> search(
      Calls calls,
      StateTransitions steps,
      SearchBudget budget,
      Style style,
      SearchOptimizations reductions,
      StallLimits stallLimits) {
    SearchMoves moves = new SearchMoves(calls, steps, null, reductions);
    return new GoalDirectedSearch(budget, style, moves, moves.initial(), stallLimits).run();
  }

  /** Searches from each possible configuration until one leads to the end. */
  static Optional<SearchResult> searchFrom(
      Calls calls,
      StateTransitions steps,
      SearchBudget budget,
      Style style,
      List<ResumeState> starts) {
    List<SearchResult.Refused> refused = new ArrayList<>();
    boolean gaveUp = false;
    for (ResumeState start : starts) {
      int ways =
          new SearchResumption(new SearchMoves(calls, steps, null, SearchOptimizations.ALL))
              .configurationsOf(start)
              .size();
      for (int way = 0; way < ways; way++) {
        SearchMoves moves = new SearchMoves(calls, steps, null, SearchOptimizations.ALL);
        long[] first = new SearchResumption(moves).configurationsOf(start).get(way);
        GoalDirectedSearch search =
            new GoalDirectedSearch(budget, style, moves, first, StallLimits.DEFAULT);
        search.isWholeHistory = false;
        Optional<SearchResult> found = search.run();
        if (found.orElse(null) instanceof SearchResult.Refused one) {
          refused.add(one);
        } else if (found.isPresent()) {
          return found;
        }
        gaveUp |= found.isEmpty();
      }
    }
    Comparator<SearchResult.Refused> byReturn =
        Comparator.comparingInt(one -> calls.returned()[one.call()]);
    return gaveUp ? Optional.empty() : refused.stream().max(byReturn).map(last -> last);
  }

  /** Returns the order that was found; empty if there is none, or if the search gave up. */
  static Optional<int[]> order(
      Calls calls, StateTransitions steps, SearchBudget budget, Style style) {
    SearchMoves moves = new SearchMoves(calls, steps, new SearchPaths(), SearchOptimizations.ALL);
    GoalDirectedSearch search =
        new GoalDirectedSearch(budget, style, moves, moves.initial(), StallLimits.DEFAULT);
    return search
        .run()
        .filter(found -> found instanceof SearchResult.Linearizable)
        .map(found -> search.moves.order(search.current));
  }

  private Optional<SearchResult> run() {
    long trials = Math.max(TRIALS_MIN, (long) TRIALS_PER_CALL * calls.size());
    int best = furthest;
    int doublings = 0;
    int stalledSteps = 0;
    advance();
    while (position < calls.events().length) {
      if (furthest > best) {
        best = furthest;
        stalledSteps = 0;
        doublings = 0;
      } else if (stalledSteps++ > (long) stallLimits.steps() << doublings) {
        stalledSteps = 0;
        Optional<SearchResult> refuted = jump(WINDOW_CONFIGURATIONS << doublings++);
        if (refuted.isPresent()) {
          return refuted;
        }
        advance();
        continue;
      }
      if (!backtrack()) {
        return hasPruned || choiceOrder.hasPruned()
            ? Optional.empty()
            : Optional.of(refused(possibleStates()));
      }
      if (trials-- == 0 || !budget.spend() || !budget.checkMemory(bytes())) {
        return Optional.empty();
      }
      applyChoice(branches.next());
      advance();
    }
    return Optional.of(new SearchResult.Linearizable());
  }

  /**
   * Gets a stuck search moving: continues with a configuration past the obstacle that {@link
   * FrontierSearch} finds or, if that takes too long, with other choices at an earlier return.
   * Returns a result if the next call to return has no explanation at all.
   */
  private Optional<SearchResult> jump(long maxConfigurations) {
    hasPruned = true;
    jumps++;
    for (int back = stallLimits.events(); ; back *= 2) {
      backtrackTo(furthest - back);
      int from = position;
      FrontierSearch.Window window =
          FrontierSearch.window(
              budget, moves, current, from, windowEnd(furthest), maxConfigurations);
      position = window.position();
      if (window.end().isPresent()) {
        System.arraycopy(window.end().get(), 0, current, 0, current.length);
        return Optional.empty();
      }
      if (!window.hitLimit() && position > furthest) {
        furthest = position - 1;
      }
      rewind(from);
      if (isRefuted(furthest - REFUTATION_WINDOW_FACTOR * back)) {
        return Optional.of(refused(List.of()));
      }
      if (window.hitLimit() || branches.size() == 1) {
        branches.pop();
        return Optional.empty();
      }
    }
  }

  /**
   * Whether the calls since a position prove that no order explains the return at {@link
   * #furthest}.
   */
  private boolean isRefuted(int since) {
    return isWholeHistory
        && steps instanceof RegisterTransitions values
        && SingleValueRefutation.refutes(
            calls, values, Math.max(0, since), calls.events()[furthest] >> 1, budget);
  }

  /** Returns the position of a return some events after the given one; the end if there is none. */
  private int windowEnd(int stuckAt) {
    int to = Math.min(stuckAt + stallLimits.events() / 2, calls.events().length);
    while (to < calls.events().length && (calls.events()[to] & 1) == 0) {
      to++;
    }
    return to;
  }

  /** Returns to the last configuration before a position, and forgets what was tried since. */
  private void backtrackTo(int to) {
    while (branches.size() > 1 && branches.position() > to) {
      branches.pop();
    }
    branches.copyTo(current);
    rewind(branches.position());
    seen.clear();
  }

  private long bytes() {
    return seen.bytes() + branches.bytes() + moves.bytes();
  }

  /**
   * Advances to the next return with a choice. A write that may return and whose value nobody needs
   * leaves no choice: nobody reads before another write comes. But its value is then missing from
   * the possible states.
   */
  private void advance() {
    for (; position < calls.events().length; position++) {
      int call = calls.events()[position] >> 1;
      if ((calls.events()[position] & 1) == 0) {
        moves.invoke(call);
        continue;
      }
      moves.prepareReturn(call);
      moves.normalize(current);
      boolean mayReturn = moves.mayReturn(current);
      boolean isPending = mayReturn && moves.mayStillBeDone(current);
      if (!mayReturn || (isPending && moves.isNeeded())) {
        pushChoices(call);
        return;
      }
      hasPruned |= isPending;
      moves.applyReturn(current);
      open.removeFirst();
    }
  }

  /** Stores the choices at a return, unless the configuration was tried before or leads nowhere. */
  private void pushChoices(int call) {
    if (position > furthest) {
      furthest = position;
      statesAtFurthest.clear();
    }
    if (position == furthest) {
      statesAtFurthest.set(SearchMoves.state(current));
    }
    if (reachability != null && !reachability.areAllReachable(current, calls.returned()[call])) {
      hasPruned = true;
      return;
    }
    if (seen.addAt(current, position) >= 0) {
      branches.push(current, position);
      choiceOrder.offer(current, position);
      if (jumps > 0 && random.nextInt(SHUFFLE_ONE_IN) == 0) {
        branches.swapFirst(random);
      }
    }
  }

  /** Goes back to the last return that has choices left; returns false if there is none. */
  private boolean backtrack() {
    while (!branches.isEmpty() && !branches.hasNext()) {
      branches.pop();
    }
    if (branches.isEmpty()) {
      return false;
    }
    branches.copyTo(current);
    rewind(branches.position());
    return true;
  }

  /** Undoes events, down to the return at an earlier position. */
  private void rewind(int to) {
    moves.rewind(position, Math.min(position, to));
    position = Math.min(position, to);
  }

  private void applyChoice(long choice) {
    int kind = BacktrackStack.kind(choice);
    int move = BacktrackStack.move(choice);
    if (move == BacktrackStack.RETURN) {
      moves.applyReturn(current);
      open.removeFirst();
      position++;
    } else {
      int state = steps.step(SearchMoves.state(current), kind);
      if (move == BacktrackStack.CRASHED) {
        moves.linearizeCrashed(current, kind, state);
      } else {
        moves.linearize(current, move, state);
      }
    }
  }

  /** The result if no order passes the last return that was reached. */
  private SearchResult refused(List<String> possible) {
    return new SearchResult.Refused(calls.events()[furthest] >> 1, possible);
  }

  /**
   * Returns the states that were possible before the return at {@link #furthest}; some may be
   * missing if the search left something out.
   */
  private List<String> possibleStates() {
    return statesAtFurthest.stream()
        .limit(FrontierSearch.REPORTED_STATES_MAX)
        .mapToObj(steps::describe)
        .toList();
  }
}
