package minos.check.search;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.check.search.ChoiceOrder.Style;
import minos.check.search.GoalDirectedSearch.StallLimits;

/**
 * Searches for a linearization of the calls on one object.
 *
 * <p>The search processes events in order. A configuration holds the object's state and which open
 * calls are linearized. Calls are linearized just in time: at a call's return, the search tries the
 * sequences of open calls that end with that call (Lowe, Testing for Linearizability, 2017). These
 * optimizations prune configurations without changing the answer:
 *
 * <ul>
 *   <li>A read is linearized as soon as it is legal, since waiting gains nothing.
 *   <li>Identical calls are linearized in return order.
 *   <li>A write need not be linearized if a concurrent write can have overwritten it unread; see
 *       {@link SearchMoves}.
 *   <li>A configuration is dropped if another one dominates it, that is, has linearized more reads,
 *       and fewer writes and crashed calls (those of unknown outcome); see {@link
 *       SearchConfigurationSet}.
 *   <li>Unneeded crashed calls are skipped; see {@link CrashedCalls}.
 * </ul>
 *
 * <p>If all calls read or write one value, those values guide the depth-first {@link
 * GoalDirectedSearch}. All other calls get {@link BestFirstSearch}. Either usually finds a
 * linearization quickly. If it gives up, the breadth-first {@link FrontierSearch} explores all
 * configurations. Short histories first get a brief breadth-first attempt.
 */
public final class LinearizationSearch {
  private static final int SHORT_HISTORY_CALLS = 256;
  private static final int QUICK_SEARCH_CONFIGURATIONS = 2_000;

  private LinearizationSearch() {}

  /** Searches with all optimizations. */
  public static SearchResult search(
      Calls calls, StateTransitions transitions, SearchBudget budget) {
    return search(calls, transitions, budget, SearchOptimizations.ALL);
  }

  /** Searches with these optimizations only. */
  public static SearchResult search(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations optimizations) {
    return tryStrategies(
        calls,
        transitions,
        budget,
        optimizations,
        List.of(ResumeState.quiescent(transitions.initial())),
        (register, style) ->
            GoalDirectedSearch.search(
                calls, register, budget, style, optimizations, StallLimits.DEFAULT));
  }

  /**
   * Searches for one linearization from any of the start states. Usually much faster than {@link
   * FrontierSearch#searchSegment}, which finds all end states.
   */
  public static SearchResult searchLastSegment(
      Calls calls, StateTransitions transitions, SearchBudget budget, List<ResumeState> starts) {
    return tryStrategies(
        calls,
        transitions,
        budget,
        SearchOptimizations.ALL,
        starts,
        (register, style) -> GoalDirectedSearch.searchFrom(calls, register, budget, style, starts));
  }

  private static SearchResult tryStrategies(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations optimizations,
      List<ResumeState> starts,
      BiFunction<RegisterTransitions, Style, Optional<SearchResult>> depthFirst) {
    LongFunction<SearchResult> breadthFirst =
        limit -> FrontierSearch.search(calls, transitions, budget, optimizations, starts, limit);
    // Breadth-first search takes more steps, and those of a user's model may be slow.
    if (optimizations.quickSearch()
        && calls.size() <= SHORT_HISTORY_CALLS
        && !transitions.isCustomModel()) {
      SearchResult result = breadthFirst.apply(QUICK_SEARCH_CONFIGURATIONS);
      if (!(result instanceof SearchResult.OutOfBudget)) {
        return result;
      }
    }
    if (!optimizations.depthFirst()) {
      return breadthFirst.apply(Long.MAX_VALUE);
    }
    if (transitions instanceof RegisterTransitions register) {
      return inEachStyle(style -> depthFirst.apply(register, style))
          .orElseGet(() -> breadthFirst.apply(Long.MAX_VALUE));
    }
    SearchResult bestFirstResult =
        new BestFirstSearch(
                new SearchMoves(calls, transitions, /* paths= */ null, optimizations), budget)
            .searchFrom(starts);
    if (!(bestFirstResult instanceof SearchResult.OutOfBudget) || budget.timeIsUp()) {
      return bestFirstResult;
    }
    // If both give up, the best-first result names the call that probably cannot be linearized.
    SearchResult result = breadthFirst.apply(Long.MAX_VALUE);
    return result instanceof SearchResult.OutOfBudget ? bestFirstResult : result;
  }

  private static <T> Optional<T> inEachStyle(Function<Style, Optional<T>> search) {
    return search
        .apply(Style.RETURNING_CALL_FIRST)
        .or(() -> search.apply(Style.NEXT_VALUE_READ_FIRST));
  }

  /**
   * Returns a linearization; empty if there is none, or if time or memory ran out. It contains only
   * the necessary calls of unknown outcome.
   */
  public static Optional<int[]> findOrder(
      Calls calls, StateTransitions transitions, SearchBudget budget) {
    Optional<int[]> result =
        transitions instanceof RegisterTransitions register
            ? inEachStyle(style -> GoalDirectedSearch.findOrder(calls, register, budget, style))
            : BestFirstSearch.findOrder(calls, transitions, budget);
    return result.or(() -> FrontierSearch.findOrder(calls, transitions, budget));
  }
}
