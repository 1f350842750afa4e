package minos.check.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.StateTransitions;

/**
 * Breadth-first search: carries all possible configurations (the frontier) from event to event,
 * which reveals the first non-linearizable event. A <em>configuration</em> is a model state plus
 * the calls that it has <em>used</em> (linearized). Crashed calls have an unknown outcome, and
 * identical calls form a <em>kind</em>; see {@link SearchMoves}.
 */
public final class FrontierSearch {
  static final int REPORTED_STATES_MAX = 20;

  private final Calls calls;
  private final StateTransitions transitions;
  private final SearchBudget budget;
  private final SearchMoves moves;
  private final long[] current;
  private final long[] successor;
  private final SearchConfigurationSet seen;

  /** Entries of {@link #seen} to expand, by how many writes and crashed calls they have used. */
  private final List<ArrayDeque<Integer>> queuesByUseCount = new ArrayList<>();

  private SearchConfigurationSet frontier;
  private SearchConfigurationSet nextFrontier;

  /** The number of configurations that the search may still examine. */
  private long remainingConfigurations = Long.MAX_VALUE;

  private FrontierSearch(SearchBudget budget, SearchMoves moves) {
    this.calls = moves.calls();
    this.transitions = moves.transitions();
    this.budget = budget;
    this.moves = moves;
    current = moves.initialConfiguration();
    successor = new long[current.length];
    seen = moves.newConfigurationSet();
    frontier = moves.newConfigurationSet();
    nextFrontier = moves.newConfigurationSet();
  }

  /**
   * Searches from these states to the end of the history.
   *
   * @param maxConfigurations the maximum number of configurations to examine
   */
  static SearchResult search(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      SearchOptimizations optimizations,
      List<ResumeState> starts,
      long maxConfigurations) {
    FrontierSearch search =
        new FrontierSearch(
            budget, new SearchMoves(calls, transitions, /* paths= */ null, optimizations));
    search.remainingConfigurations = maxConfigurations;
    return search.searchFrom(starts);
  }

  /** Returns a linearization; empty if there is none, or if time or memory ran out. */
  static Optional<int[]> findOrder(Calls calls, StateTransitions transitions, SearchBudget budget) {
    FrontierSearch search =
        new FrontierSearch(
            budget,
            new SearchMoves(calls, transitions, new SearchPaths(), SearchOptimizations.ALL));
    SearchResult result = search.searchFrom(List.of(ResumeState.quiescent(transitions.initial())));
    if (!(result instanceof SearchResult.Linearizable)) {
      return Optional.empty();
    }
    return search.frontier.stream().findFirst().map(search.moves::orderLeadingTo);
  }

  /**
   * Finds all states that are possible after the last event.
   *
   * @param calls a segment's calls; some may return after its end, in a known order
   * @param starts configurations that are possible before the first event
   */
  public static SegmentSearchResult searchSegment(
      Calls calls, StateTransitions transitions, SearchBudget budget, List<ResumeState> starts) {
    SearchMoves moves =
        new SearchMoves(
            calls,
            transitions,
            /* paths= */ null,
            SearchOptimizations.ALL,
            /* hasLaterCalls= */ true);
    FrontierSearch search = new FrontierSearch(budget, moves);
    SearchResult result = search.searchFrom(starts);
    return new SegmentSearchResult(
        result, search.frontier.stream().map(new SearchResumption(moves)::stateOf).toList());
  }

  /**
   * Finds the position with the smallest frontier in a range of the history; empty if time or
   * memory ran out.
   */
  public static Optional<Cut> narrowestCut(
      Calls calls,
      StateTransitions transitions,
      SearchBudget budget,
      int firstPosition,
      int lastPosition) {
    SearchMoves moves =
        new SearchMoves(calls, transitions, /* paths= */ null, SearchOptimizations.ALL);
    FrontierSearch search = new FrontierSearch(budget, moves);
    search.frontier.add(moves.initialConfiguration());
    Cut best = null;
    for (int at = 0; at <= lastPosition; at++) {
      boolean isNarrowest = best == null || search.frontier.size() < best.starts().size();
      if (at >= firstPosition && isNarrowest) {
        best =
            new Cut(
                at, search.frontier.stream().map(new SearchResumption(moves)::stateOf).toList());
      }
      if (best == null) { // Later, eviction could remove the states that best refers to.
        search.evictOldStates();
      }
      int event = calls.events()[at];
      if (!Calls.isReturn(event)) {
        moves.invoke(Calls.callOf(event));
      } else if (at < lastPosition && !search.advanceOverReturn(Calls.callOf(event))) {
        break; // Out of time or memory.
      }
    }
    return Optional.ofNullable(best);
  }

  /** A position in the history, with all states from which a search can resume there. */
  public record Cut(int position, List<ResumeState> starts) {}

  /**
   * Explores all successors of one configuration over a few events.
   *
   * @param moves must have processed the events before {@code from}; this method advances it to the
   *     result's position
   * @param from the position of the starting return event
   * @param to the end position, exclusive
   * @param maxConfigurations the maximum number of configurations to examine
   */
  static WindowResult searchWindow(
      SearchBudget budget,
      SearchMoves moves,
      long[] start,
      int from,
      int to,
      long maxConfigurations) {
    FrontierSearch search = new FrontierSearch(budget, moves);
    search.remainingConfigurations = maxConfigurations;
    search.frontier.add(start);
    for (int at = from; at < to; at++) {
      int event = moves.calls().events()[at];
      if (!Calls.isReturn(event)) {
        moves.invoke(Calls.callOf(event));
      } else if (!search.advanceOverReturn(Calls.callOf(event))) {
        return new WindowResult(
            at, /* finalConfiguration= */ Optional.empty(), /* hitLimit= */ true);
      } else if (search.frontier.size() == 0) {
        return new WindowResult(
            at + 1, /* finalConfiguration= */ Optional.empty(), /* hitLimit= */ false);
      }
    }
    return new WindowResult(
        to,
        search.frontier.stream().min(Comparator.comparingInt(moves::useCount)),
        /* hitLimit= */ false);
  }

  /**
   * The result of a search over a few events.
   *
   * @param position the position after the last examined event
   * @param finalConfiguration the final configuration that has used the fewest calls; empty if none
   *     was found
   * @param hitLimit whether there were too many configurations to examine
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record WindowResult(int position, Optional<long[]> finalConfiguration, boolean hitLimit) {}

  private SearchResult searchFrom(List<ResumeState> starts) {
    for (ResumeState start : starts) {
      new SearchResumption(moves).configurationsOf(start).forEach(frontier::add);
    }

    int returnedCount = 0;
    for (int event : calls.events()) {
      int call = Calls.callOf(event);
      if (!Calls.isReturn(event)) {
        moves.invoke(call);
        continue;
      }
      evictOldStates();
      if (!advanceOverReturn(call)) {
        return new SearchResult.OutOfBudget(call, returnedCount);
      }
      if (frontier.size() == 0) {
        return new SearchResult.NotLinearizable(call, possibleStates());
      }
      returnedCount++;
    }
    return new SearchResult.Linearizable();
  }

  /**
   * Bounds the state cache: with crashed calls, a search visits millions of states and few recur.
   */
  private void evictOldStates() {
    if (budget.isCacheTooLarge(transitions.estimatedBytes())) {
      BitSet live = new BitSet();
      frontier.stream().forEach(configuration -> live.set(SearchMoves.state(configuration)));
      transitions.retainOnly(live);
    }
  }

  /** Advances the frontier over the return of a call; false if time or memory ran out. */
  private boolean advanceOverReturn(int call) {
    moves.prepareReturn(call);
    nextFrontier.clear();
    seen.clear();
    for (int entry = 0; entry < frontier.entryLimit(); entry++) {
      if (frontier.isLive(entry)) {
        frontier.copyTo(entry, current);
        moves.normalize(current);
        addConfiguration(current, /* becameReturnable= */ moves.mayReturn(current));
        if (!trySpendStep()) {
          return false;
        }
      }
    }
    if (!expandAll()) {
      return false;
    }
    moves.openCalls().removeReturningCall();
    SearchConfigurationSet spare = frontier;
    frontier = nextFrontier;
    nextFrontier = spare;
    return true;
  }

  /**
   * Expands configurations with the fewest used calls first, since they may dominate others: allow
   * all their moves, and so make them redundant.
   */
  private boolean expandAll() {
    for (int useCount = 0; useCount < queuesByUseCount.size(); useCount++) {
      ArrayDeque<Integer> queue = queuesByUseCount.get(useCount);
      for (Integer entry = queue.pollLast(); entry != null; entry = queue.pollLast()) {
        if (seen.isLive(entry)) {
          seen.copyTo(entry, current);
          expandByOpenCalls();
          expandByCrashedCalls();
          if (!trySpendStep() || !budget.fitsInMemory(bytes())) {
            queuesByUseCount.clear();
            return false;
          }
        }
      }
    }
    return true;
  }

  private boolean trySpendStep() {
    seen.chargeTo(budget);
    nextFrontier.chargeTo(budget);
    return remainingConfigurations-- > 0 && budget.trySpendStep();
  }

  private long bytes() {
    return seen.bytes() + nextFrontier.bytes() + frontier.bytes() + moves.estimatedBytes();
  }

  private void expandByOpenCalls() {
    OpenCalls open = moves.openCalls();
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      // An eager read needs no move here: it is linearized as soon as it is legal.
      if (!moves.isEagerRead(kind) && moves.isNextAmongIdenticalCalls(current, i)) {
        int state = transitions.step(SearchMoves.state(current), kind);
        if (state != StateTransitions.ILLEGAL) {
          System.arraycopy(current, 0, successor, 0, current.length);
          moves.linearize(successor, i, state);
          boolean isReturningCall = i == OpenCalls.RETURNING;
          addConfiguration(successor, isReturningCall || enablesReturn());
        }
      }
    }
  }

  /** Whether the returning call may return in {@link #successor}, but not in {@link #current}. */
  private boolean enablesReturn() {
    return moves.mayReturn(successor) && !moves.mayReturn(current);
  }

  private void expandByCrashedCalls() {
    for (int i = 0; i < moves.crashedCalls().candidateCount(); i++) {
      int kind = moves.crashedCalls().candidateKind(i);
      if (moves.canLinearizeCrashed(current, kind)) {
        expandByCrashedCall(kind);
      }
    }
    int spareKind = moves.neededSpareKind(current);
    if (spareKind >= 0) {
      expandByCrashedCall(spareKind);
    }
  }

  private void expandByCrashedCall(int kind) {
    int state = transitions.step(SearchMoves.state(current), kind);
    if (state != StateTransitions.ILLEGAL) {
      System.arraycopy(current, 0, successor, 0, current.length);
      moves.linearizeCrashed(successor, kind, state);
      addConfiguration(successor, enablesReturn());
    }
  }

  /**
   * Queues a configuration for expansion if needed.
   *
   * @param becameReturnable whether the returning call just became able to return; if so, the
   *     configuration also joins the next frontier
   */
  private void addConfiguration(long[] configuration, boolean becameReturnable) {
    boolean needsExpansion =
        !moves.mayReturn(configuration) || moves.canLinearizeReturningWrite(configuration);
    if (needsExpansion) {
      enqueueUnlessDominated(configuration);
    }
    if (becameReturnable) {
      moves.applyReturn(configuration);
      nextFrontier.add(configuration);
    }
  }

  private void enqueueUnlessDominated(long[] configuration) {
    int entry = seen.add(configuration);
    if (entry != SearchConfigurationSet.DOMINATED) {
      int useCount = moves.useCount(configuration);
      while (queuesByUseCount.size() <= useCount) {
        queuesByUseCount.add(new ArrayDeque<>());
      }
      queuesByUseCount.get(useCount).addLast(entry);
    }
  }

  private List<String> possibleStates() {
    BitSet states = new BitSet();
    for (int entry = 0; entry < seen.entryLimit(); entry++) {
      if (seen.isLive(entry)) {
        states.set(seen.state(entry));
      }
    }
    return describe(states, transitions);
  }

  /** Describes the first few of these states. */
  static List<String> describe(BitSet states, StateTransitions transitions) {
    return states.stream()
        .boxed()
        .flatMap(transitions::describeAlternatives)
        .distinct()
        .limit(REPORTED_STATES_MAX)
        .toList();
  }

  /**
   * The result of searching one segment.
   *
   * @param result whether the segment is linearizable
   * @param endStates the possible end states; empty if it is not linearizable
   */
  public record SegmentSearchResult(SearchResult result, List<ResumeState> endStates) {}
}
