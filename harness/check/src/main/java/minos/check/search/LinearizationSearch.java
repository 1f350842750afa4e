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
 * <p>The search goes through the events in order. Returned calls are linearized and uninvoked calls
 * are not, so a configuration tracks only open calls. Calls are linearized just in time: when a
 * call must return, the search tries the sequences of open calls that end with it (Lowe, Testing
 * for Linearizability, 2017). These reductions prune configurations without changing the answer:
 *
 * <ul>
 *   <li>A read is linearized as soon as it is legal, since it could be moved there from any later
 *       position.
 *   <li>Calls of one kind are interchangeable: the first to return is linearized first.
 *   <li>A write directly before another write is never read, see {@link SearchMoves}.
 *   <li>A configuration dominates another if it has linearized more reads, and fewer writes and
 *       calls of unknown outcome, see {@link SearchConfigurationSet}. Unneeded calls of unknown
 *       outcome are not tried, see {@link CrashedCalls}.
 * </ul>
 *
 * <p>A depth-first search usually finds an existing order quickly, see {@link GoalDirectedSearch}.
 * If it takes long, a breadth-first search follows all configurations, see {@link FrontierSearch}.
 * Short histories are searched breadth-first from the start, while there are few configurations.
 * User-defined models start with {@link BestFirstSearch}.
 */
public final class LinearizationSearch {
  private static final int SHORT_HISTORY_CALLS = 256;
  private static final int QUICK_SEARCH_CONFIGURATIONS = 2_000;

  private LinearizationSearch() {}

  /** Searches with all reductions. */
  public static SearchResult search(
      Calls calls, StateTransitions transitions, SearchBudget budget) {
    return search(calls, transitions, budget, SearchOptimizations.ALL);
  }

  /** Searches with these reductions only. */
  public static SearchResult search(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations reductions) {
    List<ResumeState> starts = List.of(ResumeState.quiescent(transitions.initial()));
    if (transitions.isOpaque() && reductions.depthFirst()) {
      return bestFirst(calls, transitions, budget, reductions, starts);
    }
    return tryStrategies(
        calls,
        reductions,
        maxConfigurations ->
            FrontierSearch.search(
                calls, transitions, budget, reductions, starts, maxConfigurations),
        style ->
            GoalDirectedSearch.search(
                calls, transitions, budget, style, reductions, StallLimits.DEFAULT));
  }

  /**
   * Searches from the states that earlier calls may have left, and finds the states that are
   * possible after the last event.
   *
   * @param calls some may still be open after the last event; the order of their returns is known
   * @param starts states that are possible before the first event
   */
  public static SegmentSearchResult searchSegment(
      Calls calls, StateTransitions transitions, SearchBudget budget, List<ResumeState> starts) {
    return FrontierSearch.searchSegment(calls, transitions, budget, starts);
  }

  /**
   * Whether some order explains all calls, from one of the states that earlier calls may have left.
   * Usually much faster than {@link #searchSegment}, which finds all states that the calls may lead
   * to.
   */
  public static SearchResult searchLastSegment(
      Calls calls, StateTransitions transitions, SearchBudget budget, List<ResumeState> starts) {
    SearchOptimizations all = SearchOptimizations.ALL;
    if (transitions.isOpaque()) {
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
   * Falls back to the breadth-first search, which needs less memory. If both give up, returns the
   * best-first result, which points to the probably wrong call.
   */
  private static SearchResult bestFirst(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations reductions,
      List<ResumeState> starts) {
    SearchResult first =
        new BestFirstSearch(new SearchMoves(calls, transitions, null, reductions), budget)
            .searchFrom(starts);
    if (!(first instanceof SearchResult.Exhausted) || budget.timeIsUp()) {
      return first;
    }
    SearchResult second =
        FrontierSearch.search(calls, transitions, budget, reductions, starts, Long.MAX_VALUE);
    return second instanceof SearchResult.Exhausted ? first : second;
  }

  /**
   * Finds the position in a range with the fewest possible configurations; empty if time or memory
   * ran out.
   */
  public static Optional<Cut> narrowestCut(
      Calls calls, StateTransitions transitions, SearchBudget budget, int first, int last) {
    return FrontierSearch.narrowestCut(calls, transitions, budget, first, last);
  }

  /** All states that the events before a position can lead to. */
  public record Cut(int position, List<ResumeState> starts) {}

  /**
   * @param breadthFirst takes the number of configurations to look at
   */
  private static SearchResult tryStrategies(
      Calls calls,
      SearchOptimizations reductions,
      LongFunction<SearchResult> breadthFirst,
      Function<Style, Optional<SearchResult>> depthFirst) {
    if (reductions.quickSearch() && calls.size() <= SHORT_HISTORY_CALLS) {
      SearchResult result = breadthFirst.apply(QUICK_SEARCH_CONFIGURATIONS);
      if (!(result instanceof SearchResult.Exhausted)) {
        return result;
      }
    }
    for (Style style : reductions.depthFirst() ? Style.values() : new Style[0]) {
      Optional<SearchResult> result = depthFirst.apply(style);
      if (result.isPresent()) {
        return result.get();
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
        transitions.isOpaque()
            ? BestFirstSearch.order(calls, transitions, budget)
            : GoalDirectedSearch.order(calls, transitions, budget, Style.IN_TIME)
                .or(() -> GoalDirectedSearch.order(calls, transitions, budget, Style.AS_FOUND));
    return result.or(() -> FrontierSearch.order(calls, transitions, budget));
  }
}
