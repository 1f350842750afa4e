package minos.check.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.search.ChoiceOrder.Style;
import minos.history.Indices;

/**
 * Searches depth-first for one linearization of a register, trying choices in {@link ChoiceOrder}.
 * A configuration is the model's state plus which open calls have taken effect; see {@link
 * SearchMoves}. The search skips known dead ends, and any configuration that allows no more moves
 * than one of them.
 *
 * <p>A wrong choice may surface hundreds of events later, and backtracking through every choice in
 * between is too slow. When the search stalls (makes no progress for many steps), it therefore goes
 * back a few events and searches a window of events breadth-first, to just past the stall. If that
 * fails, {@link SingleValueRefutation} may prove a violation.
 *
 * <p>The search has a step limit, since it may examine far more configurations than {@link
 * FrontierSearch}.
 */
final class GoalDirectedSearch {
  private static final int STEP_LIMIT_MIN = 20_000;
  private static final int STEPS_PER_CALL = 20;

  /** A refutation looks back this many times as far as the search backtracked. */
  private static final int REFUTATION_WINDOW_FACTOR = 4;

  /** The configuration limit for escaping a stall; doubles after each failed attempt. */
  private static final long WINDOW_CONFIGURATIONS = 100_000;

  /** After a stall, one in this many choice points starts with a random choice. */
  private static final int SHUFFLE_ONE_IN = 8;

  private final Calls calls;
  private final RegisterTransitions register;
  private final SearchBudget budget;
  private final SearchMoves moves;
  private final StallLimits stallLimits;
  private final OpenCalls openCalls;
  private final long[] current;
  private final SearchConfigurationSet seen;
  private final BacktrackStack choicePoints;
  private final ValueReachabilityCheck reachability;
  private final ChoiceOrder choiceOrder;
  private final SplittableRandom random = new SplittableRandom(1);

  /** The index of the current event in {@code calls.events()}. */
  private int position;

  /** The position of the furthest return that the search has reached. */
  private int furthestReturn = -1;

  /** The states that were possible before the return at {@link #furthestReturn}. */
  private final BitSet statesAtFurthest = new BitSet();

  /** Whether the history begins in the model's initial state. */
  private boolean isWholeHistory = true;

  private int stallCount;

  /** Whether pruning may have lost a linearization or a possible state. */
  private boolean hasPruned;

  /**
   * Controls stall handling.
   *
   * @param steps the number of steps without progress that counts as a stall
   * @param events the minimum number of events to backtrack; the window extends half as far past
   *     the stall
   */
  record StallLimits(int steps, int events) {
    static final StallLimits DEFAULT = new StallLimits(/* steps= */ 2_000, /* events= */ 64);
  }

  private GoalDirectedSearch(
      SearchBudget budget, Style style, SearchMoves moves, long[] start, StallLimits stallLimits) {
    this.stallLimits = stallLimits;
    this.calls = moves.calls();
    this.register = (RegisterTransitions) moves.transitions();
    this.budget = budget;
    this.moves = moves;
    openCalls = moves.openCalls();
    current = start;
    seen = moves.newConfigurationSet();
    choicePoints = new BacktrackStack(current.length);
    reachability = new ValueReachabilityCheck();
    choiceOrder = new ChoiceOrder(moves, register, choicePoints, style);
  }

  /** Searches for an order; empty if the search gave up. */
  static Optional<SearchResult> search(
      Calls calls,
      RegisterTransitions register,
      SearchBudget budget,
      Style style,
      SearchOptimizations optimizations,
      StallLimits stallLimits) {
    SearchMoves moves = new SearchMoves(calls, register, /* paths= */ null, optimizations);
    return new GoalDirectedSearch(budget, style, moves, moves.initialConfiguration(), stallLimits)
        .run();
  }

  /** Tries each start state until a linearization is found. */
  static Optional<SearchResult> searchFrom(
      Calls calls,
      RegisterTransitions register,
      SearchBudget budget,
      Style style,
      List<ResumeState> starts) {
    List<SearchResult.NotLinearizable> violations = new ArrayList<>();
    boolean gaveUp = false;
    for (ResumeState start : starts) {
      // A start state may yield several configurations, and each search needs its own moves.
      int variantCount =
          new SearchResumption(newMoves(calls, register)).configurationsOf(start).size();
      for (int variant = 0; variant < variantCount; variant++) {
        SearchMoves moves = newMoves(calls, register);
        long[] startConfiguration =
            new SearchResumption(moves).configurationsOf(start).get(variant);
        GoalDirectedSearch search =
            new GoalDirectedSearch(budget, style, moves, startConfiguration, StallLimits.DEFAULT);
        search.isWholeHistory = false;
        Optional<SearchResult> result = search.run();
        if (result.orElse(null) instanceof SearchResult.NotLinearizable violation) {
          violations.add(violation);
        } else if (result.isPresent()) {
          return result;
        }
        gaveUp |= result.isEmpty();
      }
    }
    Comparator<SearchResult.NotLinearizable> byReturn =
        Comparator.comparingInt(violation -> calls.returned()[violation.call()]);
    return gaveUp
        ? Optional.empty()
        : violations.stream().max(byReturn).map(SearchResult.class::cast);
  }

  private static SearchMoves newMoves(Calls calls, RegisterTransitions register) {
    return new SearchMoves(calls, register, /* paths= */ null, SearchOptimizations.ALL);
  }

  /** Returns the order that was found; empty if there is none, or if the search gave up. */
  static Optional<int[]> findOrder(
      Calls calls, RegisterTransitions register, SearchBudget budget, Style style) {
    SearchMoves moves =
        new SearchMoves(calls, register, new SearchPaths(), SearchOptimizations.ALL);
    GoalDirectedSearch search =
        new GoalDirectedSearch(
            budget, style, moves, moves.initialConfiguration(), StallLimits.DEFAULT);
    return search
        .run()
        .filter(result -> result instanceof SearchResult.Linearizable)
        .map(result -> search.moves.orderLeadingTo(search.current));
  }

  private Optional<SearchResult> run() {
    long remainingSteps = Math.max(STEP_LIMIT_MIN, (long) STEPS_PER_CALL * calls.size());
    int previousFurthestReturn = furthestReturn;
    int failedEscapes = 0;
    int stalledSteps = 0;
    advance();
    while (position < calls.events().length) {
      if (furthestReturn > previousFurthestReturn) {
        previousFurthestReturn = furthestReturn;
        stalledSteps = 0;
        failedEscapes = 0;
      } else if (stalledSteps <= (long) stallLimits.steps() << failedEscapes) {
        stalledSteps++; // Not a stall yet. The threshold doubles with each failed escape.
      } else {
        stalledSteps = 0;
        Optional<SearchResult> violation = escapeStall(WINDOW_CONFIGURATIONS << failedEscapes);
        failedEscapes++;
        if (violation.isPresent()) {
          return violation;
        }
        advance();
        continue;
      }
      if (!backtrack()) {
        boolean wasExhaustive = !hasPruned && !choiceOrder.hasPruned();
        return wasExhaustive
            ? Optional.of(violationAtFurthestReturn(possibleStates()))
            : Optional.empty();
      }
      if (remainingSteps == 0 || !budget.trySpendStep() || !budget.fitsInMemory(bytes())) {
        return Optional.empty();
      }
      remainingSteps--;
      applyChoice(choicePoints.nextChoice());
      advance();
    }
    return Optional.of(new SearchResult.Linearizable());
  }

  /**
   * Runs {@link FrontierSearch} to get past a stall. If that takes too long, resumes with other
   * choices at an earlier return. Returns a result only if it proves a violation.
   */
  private Optional<SearchResult> escapeStall(long maxConfigurations) {
    hasPruned = true;
    stallCount++;
    for (int eventsBack = stallLimits.events(); ; eventsBack *= 2) {
      backtrackTo(furthestReturn - eventsBack);
      int from = position;
      FrontierSearch.WindowResult window =
          FrontierSearch.searchWindow(
              budget, moves, current, from, windowEnd(furthestReturn), maxConfigurations);
      position = window.position();
      if (window.finalConfiguration().isPresent()) {
        System.arraycopy(window.finalConfiguration().get(), 0, current, 0, current.length);
        return Optional.empty();
      }
      if (!window.hitLimit() && position > furthestReturn) {
        furthestReturn = position - 1;
      }
      rewind(from);
      if (isRefutedSince(furthestReturn - REFUTATION_WINDOW_FACTOR * eventsBack)) {
        return Optional.of(violationAtFurthestReturn(/* possibleStates= */ List.of()));
      }
      boolean cannotGoFurtherBack = choicePoints.size() == 1;
      if (window.hitLimit() || cannotGoFurtherBack) {
        choicePoints.pop();
        return Optional.empty();
      }
    }
  }

  /**
   * Whether the calls from {@code startPosition} to {@link #furthestReturn} are provably
   * non-linearizable.
   */
  private boolean isRefutedSince(int startPosition) {
    return isWholeHistory
        && SingleValueRefutation.refutes(
            calls, register, Math.max(0, startPosition), calls.callAt(furthestReturn), budget);
  }

  /** The position of a return shortly after the stall, or the end of the history. */
  private int windowEnd(int stallPosition) {
    int to = Math.min(stallPosition + stallLimits.events() / 2, calls.events().length);
    while (to < calls.events().length && calls.isInvocationAt(to)) {
      to++;
    }
    return to;
  }

  /** Returns to the last configuration before a position, and forgets what was tried since. */
  private void backtrackTo(int to) {
    while (choicePoints.size() > 1 && choicePoints.topPosition() > to) {
      choicePoints.pop();
    }
    choicePoints.copyConfigurationTo(current);
    rewind(choicePoints.topPosition());
    seen.clear();
  }

  private long bytes() {
    return seen.bytes() + choicePoints.memoryBytes() + moves.estimatedBytes();
  }

  /**
   * Advances to the next return that offers a choice. If a write may return without being
   * linearized and no later call needs its value, the search assumes that it was overwritten. The
   * write's value is then missing from the possible states.
   */
  private void advance() {
    for (; position < calls.events().length; position++) {
      int call = calls.callAt(position);
      if (calls.isInvocationAt(position)) {
        moves.invoke(call);
        continue;
      }
      moves.prepareReturn(call);
      moves.normalize(current);
      boolean mayReturn = moves.mayReturn(current);
      boolean canStillBeLinearized = mayReturn && moves.canLinearizeReturningWrite(current);
      boolean offersChoice =
          !mayReturn || (canStillBeLinearized && moves.isReturningWriteNeeded(current));
      if (offersChoice) {
        pushChoices(call);
        return;
      }
      hasPruned |= canStillBeLinearized;
      moves.applyReturn(current);
      openCalls.removeReturningCall();
    }
  }

  /**
   * Pushes the choices at a return, unless the configuration was already tried or is a dead end.
   */
  private void pushChoices(int call) {
    if (position > furthestReturn) {
      furthestReturn = position;
      statesAtFurthest.clear();
    }
    if (position == furthestReturn) {
      statesAtFurthest.set(SearchMoves.state(current));
    }
    if (!reachability.areAllReachable(current, calls.returned()[call])) {
      hasPruned = true;
      return;
    }
    int entry = seen.addAt(current, position);
    if (entry != SearchConfigurationSet.DOMINATED) {
      choicePoints.push(current, position);
      choiceOrder.addChoices(current, position);
      if (stallCount > 0 && random.nextInt(SHUFFLE_ONE_IN) == 0) {
        choicePoints.randomizeFirst(random);
      }
    }
  }

  /** Goes back to the last return that has choices left; returns false if there is none. */
  private boolean backtrack() {
    while (!choicePoints.isEmpty() && !choicePoints.hasUntriedChoice()) {
      choicePoints.pop();
    }
    if (choicePoints.isEmpty()) {
      return false;
    }
    choicePoints.copyConfigurationTo(current);
    rewind(choicePoints.topPosition());
    return true;
  }

  /** Rewinds to the return event at the given position. */
  private void rewind(int to) {
    moves.rewind(position, Math.min(position, to));
    position = Math.min(position, to);
  }

  private void applyChoice(long choice) {
    int kind = BacktrackStack.kind(choice);
    int move = BacktrackStack.move(choice);
    if (move == BacktrackStack.RETURN) {
      moves.applyReturn(current);
      openCalls.removeReturningCall();
      position++;
    } else {
      int state = register.step(SearchMoves.state(current), kind);
      if (move == BacktrackStack.CRASHED) {
        moves.linearizeCrashed(current, kind, state);
      } else {
        int openCallIndex = move;
        moves.linearize(current, openCallIndex, state);
      }
    }
  }

  /** Reports the call at {@link #furthestReturn} as non-linearizable. */
  private SearchResult violationAtFurthestReturn(List<String> possibleStates) {
    return new SearchResult.NotLinearizable(calls.callAt(furthestReturn), possibleStates);
  }

  /** The possible states before {@link #furthestReturn}; may be incomplete after pruning. */
  private List<String> possibleStates() {
    return statesAtFurthest.stream()
        .limit(FrontierSearch.REPORTED_STATES_MAX)
        .mapToObj(register::describe)
        .toList();
  }

  /**
   * Detects dead ends of the linearizability search early, by checking that each open (invoked, not
   * yet returned) register call can still see its expected value. The value must be current or have
   * an available writer. That writer may be open, crashed (of unknown outcome), or invoked later
   * but before the reader returns.
   */
  private final class ValueReachabilityCheck {
    /** The event positions at which writes were invoked, grouped by value. */
    private final int[] writeInvocations;

    /** For each value, where its group starts in {@link #writeInvocations}. */
    private final int[] groupStarts;

    /**
     * For each value, the last round (call of {@link #areAllReachable}) in which it was available.
     */
    private final int[] availableInRound;

    private int round;

    ValueReachabilityCheck() {
      Indices.Groups writers = register.writersByValue(calls);
      writeInvocations =
          IntStream.of(writers.members()).map(call -> calls.invoked()[call]).toArray();
      groupStarts = writers.starts();
      availableInRound = new int[register.valueCount()];
    }

    /**
     * Whether every open call that has not taken effect may still find its value.
     *
     * @param configuration the state and the calls that have taken effect; see {@link SearchMoves}
     * @param rank the position of the next event in the history
     */
    boolean areAllReachable(long[] configuration, int rank) {
      OpenCalls open = moves.openCalls();
      CrashedCalls crashed = moves.crashedCalls();
      round++;
      availableInRound[SearchMoves.state(configuration)] = round;
      for (int i = 0; i < open.size(); i++) {
        int written = register.writtenValue(open.kind(i));
        if (written != RegisterTransitions.ANY && moves.isPending(configuration, i)) {
          availableInRound[written] = round;
        }
      }
      for (int i = 0; i < crashed.activeCount(); i++) {
        int kind = crashed.activeKind(i);
        if (moves.hasUnusedCrashed(configuration, kind)) {
          availableInRound[register.writtenValue(kind)] = round;
        }
      }
      for (int i = 0; i < open.size(); i++) {
        int expected = register.expected(open.kind(i));
        if (expected != RegisterTransitions.ANY
            && availableInRound[expected] != round
            && moves.isPending(configuration, i)
            && !isWriteInvokedBetween(expected, rank, open.returnPosition(i))) {
          return false;
        }
      }
      return true;
    }

    private boolean isWriteInvokedBetween(int value, int after, int before) {
      int at =
          Arrays.binarySearch(writeInvocations, groupStarts[value], groupStarts[value + 1], after);
      int firstWriteAfter = at >= 0 ? at : -at - 1;
      return firstWriteAfter < groupStarts[value + 1] && writeInvocations[firstWriteAfter] < before;
    }
  }
}
