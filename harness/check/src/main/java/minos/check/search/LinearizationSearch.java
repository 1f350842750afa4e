package minos.check.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import minos.check.calls.Calls;
import minos.check.calls.StateTransitions;
import minos.check.search.ChoiceOrder.Style;
import minos.check.search.GoalDirectedSearch.Patience;

/**
 * Searches for an order of the calls on one object that both its model and real time allow.
 *
 * <p>The search goes through the events in order. Calls that have returned are done, and calls that
 * are not invoked are not, so a configuration names only open calls. A call is put in order just in
 * time: when one must return, the sequences of open calls that end with it are tried (Lowe, Testing
 * for Linearizability, 2017). These reductions keep configurations few without changing the answer:
 *
 * <ul>
 *   <li>A read is done as soon as it is legal: from any later place in an order it can be moved
 *       here.
 *   <li>Calls of one kind are interchangeable: the first to return is done first.
 *   <li>Nobody reads the value of a write that comes just before another write, see {@link
 *       SearchMoves}.
 *   <li>It is better to have done more reads, and to have used fewer writes and calls of unknown
 *       outcome, see {@link SearchConfigurationSet}; those that no call needs are not tried, see
 *       {@link CrashedCalls}.
 * </ul>
 *
 * <p>A depth-first search usually finds an order soon if there is one, see {@link
 * GoalDirectedSearch}. If it takes long, a breadth-first search follows all configurations, see
 * {@link FrontierSearch}. Short histories begin with the latter, as long as there are few
 * configurations. Models of the user get {@link BestFirstSearch} first.
 */
public final class LinearizationSearch {
  private static final int SHORT = 256;
  private static final int GLANCE = 2_000;

  private LinearizationSearch() {}

  /** Searches with all reductions. */
  public static SearchResult search(Calls calls, StateTransitions steps, SearchBudget budget) {
    return search(calls, steps, budget, SearchOptimizations.ALL);
  }

  /** Searches with these reductions only. */
  public static SearchResult search(
      Calls calls, StateTransitions steps, SearchBudget budget, SearchOptimizations reductions) {
    List<ResumeState> starts = List.of(ResumeState.idle(steps.initial()));
    if (steps.isOpaque() && reductions.depthFirst()) {
      return bestFirst(calls, steps, budget, reductions, starts);
    }
    return inTurn(
        calls,
        reductions,
        most -> FrontierSearch.search(calls, steps, budget, reductions, starts, most),
        style ->
            GoalDirectedSearch.search(calls, steps, budget, style, reductions, Patience.USUAL));
  }

  /**
   * Searches from the states that earlier calls may have left, and finds the states that are
   * possible after the last event.
   *
   * @param calls some may still be open after the last event; the order of their returns is known
   * @param starts states that are possible before the first event
   */
  public static SegmentSearchResult onward(
      Calls calls, StateTransitions steps, SearchBudget budget, List<ResumeState> starts) {
    return FrontierSearch.onward(calls, steps, budget, starts);
  }

  /**
   * Whether some order explains all calls, from one of the states that earlier calls may have left.
   * Usually much faster than {@link #onward}, which finds all states that the calls may lead to.
   */
  public static SearchResult last(
      Calls calls, StateTransitions steps, SearchBudget budget, List<ResumeState> starts) {
    SearchOptimizations all = SearchOptimizations.ALL;
    if (steps.isOpaque()) {
      return bestFirst(calls, steps, budget, all, starts);
    }
    return inTurn(
        calls,
        all,
        most -> FrontierSearch.search(calls, steps, budget, all, starts, most),
        style -> GoalDirectedSearch.onward(calls, steps, budget, style, starts));
  }

  /**
   * The breadth-first search needs less memory, but only the other gets to the call that is
   * probably wrong.
   */
  private static SearchResult bestFirst(
      Calls calls,
      StateTransitions steps,
      SearchBudget budget,
      SearchOptimizations reductions,
      List<ResumeState> starts) {
    SearchResult first =
        new BestFirstSearch(new SearchMoves(calls, steps, null, reductions), budget).from(starts);
    if (!(first instanceof SearchResult.Exhausted) || budget.timeIsUp()) {
      return first;
    }
    SearchResult second =
        FrontierSearch.search(calls, steps, budget, reductions, starts, Long.MAX_VALUE);
    return second instanceof SearchResult.Exhausted ? first : second;
  }

  /**
   * Among some positions of events, finds the one before which the fewest configurations are
   * possible; empty if time or memory ran out.
   */
  public static Optional<Cut> narrowest(
      Calls calls, StateTransitions steps, SearchBudget budget, int first, int last) {
    return FrontierSearch.narrowest(calls, steps, budget, first, last);
  }

  /** All that the events before a position can lead to. */
  public record Cut(int position, List<ResumeState> starts) {}

  /**
   * @param breadthFirst takes the number of configurations to look at
   */
  private static SearchResult inTurn(
      Calls calls,
      SearchOptimizations reductions,
      LongFunction<SearchResult> breadthFirst,
      Function<Style, Optional<SearchResult>> depthFirst) {
    if (reductions.quickSearch() && calls.size() <= SHORT) {
      SearchResult found = breadthFirst.apply(GLANCE);
      if (!(found instanceof SearchResult.Exhausted)) {
        return found;
      }
    }
    for (Style style : reductions.depthFirst() ? Style.values() : new Style[0]) {
      Optional<SearchResult> found = depthFirst.apply(style);
      if (found.isPresent()) {
        return found.get();
      }
    }
    return breadthFirst.apply(Long.MAX_VALUE);
  }

  /**
   * Returns an order that explains all calls; empty if there is none, or if time or memory ran out.
   * It has only those calls of unknown outcome that it needs. Calls of unknown outcome that explain
   * nothing are not in it.
   */
  public static Optional<int[]> order(Calls calls, StateTransitions steps, SearchBudget budget) {
    Optional<int[]> found =
        steps.isOpaque()
            ? BestFirstSearch.order(calls, steps, budget)
            : GoalDirectedSearch.order(calls, steps, budget, Style.IN_TIME)
                .or(() -> GoalDirectedSearch.order(calls, steps, budget, Style.AS_FOUND));
    return found.or(() -> FrontierSearch.order(calls, steps, budget));
  }
}
