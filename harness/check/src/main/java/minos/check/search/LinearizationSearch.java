package minos.check.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import minos.check.calls.Calls;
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
 * <p>The depth-first {@link GoalDirectedSearch} usually finds a linearization quickly. If it gives
 * up, the breadth-first {@link FrontierSearch} explores all configurations. Short histories first
 * get a brief breadth-first attempt. User-defined models start with {@link BestFirstSearch}.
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
    List<ResumeState> starts = List.of(ResumeState.quiescent(transitions.initial()));
    if (transitions.isCustomModel() && optimizations.depthFirst()) {
      return bestFirst(calls, transitions, budget, optimizations, starts);
    }
    return tryStrategies(
        calls,
        optimizations,
        maxConfigurations ->
            FrontierSearch.search(
                calls, transitions, budget, optimizations, starts, maxConfigurations),
        style ->
            GoalDirectedSearch.search(
                calls, transitions, budget, style, optimizations, StallLimits.DEFAULT));
  }

  /**
   * Searches for one linearization from any of the start states. Usually much faster than {@link
   * FrontierSearch#searchSegment}, which finds all end states.
   */
  public static SearchResult searchLastSegment(
      Calls calls, StateTransitions transitions, SearchBudget budget, List<ResumeState> starts) {
    SearchOptimizations all = SearchOptimizations.ALL;
    if (transitions.isCustomModel()) {
      return bestFirst(calls, transitions, budget, all, starts);
    }
    return tryStrategies(
        calls,
        all,
        maxConfigurations ->
            FrontierSearch.search(calls, transitions, budget, all, starts, maxConfigurations),
        style -> GoalDirectedSearch.searchFrom(calls, transitions, budget, style, starts));
  }

  /**
   * Searches best-first, then breadth-first if memory runs out. If both give up, returns the
   * best-first result, which names the call that probably cannot be linearized.
   */
  private static SearchResult bestFirst(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations optimizations,
      List<ResumeState> starts) {
    SearchResult bestFirstResult =
        new BestFirstSearch(
                new SearchMoves(calls, transitions, /* paths= */ null, optimizations), budget)
            .searchFrom(starts);
    if (!(bestFirstResult instanceof SearchResult.OutOfBudget) || budget.timeIsUp()) {
      return bestFirstResult;
    }
    SearchResult breadthFirstResult =
        FrontierSearch.search(calls, transitions, budget, optimizations, starts, Long.MAX_VALUE);
    return breadthFirstResult instanceof SearchResult.OutOfBudget
        ? bestFirstResult
        : breadthFirstResult;
  }

  /**
   * Tries a brief breadth-first search if the history is short, then each depth-first style, and
   * finally a full breadth-first search.
   *
   * @param breadthFirst runs the search with the given configuration limit
   */
  private static SearchResult tryStrategies(
      Calls calls,
      SearchOptimizations optimizations,
      LongFunction<SearchResult> breadthFirst,
      Function<Style, Optional<SearchResult>> depthFirst) {
    if (optimizations.quickSearch() && calls.size() <= SHORT_HISTORY_CALLS) {
      SearchResult result = breadthFirst.apply(QUICK_SEARCH_CONFIGURATIONS);
      if (!(result instanceof SearchResult.OutOfBudget)) {
        return result;
      }
    }
    if (optimizations.depthFirst()) {
      for (Style style : Style.values()) {
        Optional<SearchResult> result = depthFirst.apply(style);
        if (result.isPresent()) {
          return result.get();
        }
      }
    }
    return breadthFirst.apply(Long.MAX_VALUE);
  }

  /**
   * Returns a linearization; empty if there is none, or if time or memory ran out. It contains only
   * the necessary calls of unknown outcome.
   */
  public static Optional<int[]> findOrder(
      Calls calls, StateTransitions transitions, SearchBudget budget) {
    Optional<int[]> result =
        transitions.isCustomModel()
            ? BestFirstSearch.findOrder(calls, transitions, budget)
            : GoalDirectedSearch.findOrder(calls, transitions, budget, Style.RETURNING_CALL_FIRST)
                .or(() ->
                    GoalDirectedSearch.findOrder(
                        calls, transitions, budget, Style.NEXT_VALUE_READ_FIRST));
    return result.or(() -> FrontierSearch.findOrder(calls, transitions, budget));
  }
}
