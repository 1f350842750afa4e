package minos.check.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization of a FIFO queue whose values repeat.
 *
 * <p>The general search has the queue's content in its state, so it learns that it has ordered two
 * enqueues wrongly only when they reach the front, after all the choices in between. This search
 * instead follows the elements: each step pairs the next enqueue with the next dequeue. Each call
 * takes effect as early as it can, so a state is just the set of the calls that are left.
 */
public final class QueuePairSearch {
  /** A path may use one more call of unknown outcome if it explains so many more dequeues. */
  private static final int CRASH_PENALTY = 12;

  private static final int BASE_STEPS = 30_000;
  private static final int STEPS_PER_CALL = 100;
  private static final long STATE_BYTES = 300;
  private static final int NO_CALL = -1;
  private static final int NIL = -1;

  private final Calls calls;

  /** For each call, the number of the value that it enqueues or returns. */
  private final int[] values;

  // All in the order of invocation.
  private final int[] enqueues;
  private final int[] dequeues;
  private final int[] crashedDequeues;
  private final Map<Integer, List<Integer>> crashedEnqueuesByValue = new HashMap<>();

  /**
   * The completed enqueues, or dequeues, that are left.
   *
   * @param open those that no other one precedes, in the order of their returns
   * @param next the index of the first one that has not been open yet
   */
  private record Left(List<Integer> open, int next) {}

  /** Equal calls of unknown outcome are used in the order of invocation, so counts suffice. */
  private record State(
      Left enqueues, Left dequeues, Map<Integer, Integer> crashedEnqueues, int crashedDequeues) {}

  /**
   * A state and the step that led to it.
   *
   * @param enqueue {@link #NO_CALL} if the dequeue found the queue empty
   * @param latestInvocation among the calls so far; the dequeue takes effect right after it
   */
  private record Path(
      @Nullable Path previous,
      int enqueue,
      int dequeue,
      State state,
      int latestInvocation,
      int score) {}

  /** What a search found; {@link SearchResult.OutOfBudget} leaves the work to the general one. */
  public record Result(SearchResult verdict, Optional<int[]> order) {}

  private QueuePairSearch(Calls calls) {
    this.calls = calls;
    Map<Object, Integer> numbers = new HashMap<>();
    values = new int[calls.size()];
    for (int call = 0; call < calls.size(); call++) {
      Object value =
          isEnqueue(call)
              ? calls.argumentValue(call)
              : calls.columns().resultValue(calls.op()[call]);
      values[call] = value == null ? NIL : numbers.computeIfAbsent(value, any -> numbers.size());
      if (isEnqueue(call) && calls.isCrashed(call)) {
        crashedEnqueuesByValue.computeIfAbsent(values[call], any -> new ArrayList<>()).add(call);
      }
    }
    enqueues = calls.where(call -> isEnqueue(call) && !calls.isCrashed(call)).toArray();
    dequeues = calls.where(call -> !isEnqueue(call) && !calls.isCrashed(call)).toArray();
    crashedDequeues = calls.where(call -> !isEnqueue(call) && calls.isCrashed(call)).toArray();
  }

  /** Whether all calls are well-formed; the general search says what is wrong with others. */
  public static boolean accepts(Calls calls) {
    return IntStream.range(0, calls.size())
        .allMatch(call ->
            calls.f(call).equals("dequeue")
                || (calls.f(call).equals("enqueue") && calls.argumentValue(call) != null));
  }

  /** Searches for a number of steps that grows linearly with the calls. */
  public static Result search(Calls calls, SearchBudget budget) {
    return new QueuePairSearch(calls)
        .search(budget.limitedTo(BASE_STEPS + (long) STEPS_PER_CALL * calls.size()));
  }

  private Result search(SearchBudget budget) {
    Left all = new Left(List.of(), /* next= */ 0);
    State start =
        new State(without(all, NO_CALL, enqueues), without(all, NO_CALL, dequeues), Map.of(), 0);
    PriorityQueue<Path> paths = new PriorityQueue<>(Comparator.comparingInt(path -> -path.score()));
    paths.add(new Path(null, NO_CALL, NO_CALL, start, /* latestInvocation= */ -1, /* score= */ 0));
    Set<State> seen = new HashSet<>();
    int furthestReturn = -1;
    while (!paths.isEmpty()) {
      Path path = paths.remove();
      if (path.state().dequeues().open().isEmpty()) {
        return new Result(new SearchResult.Linearizable(), Optional.of(order(path)));
      }
      furthestReturn = Math.max(furthestReturn, firstReturn(path.state().dequeues()));
      if (!budget.trySpendStep() || !budget.fitsInMemory(STATE_BYTES * seen.size())) {
        return new Result(
            new SearchResult.OutOfBudget(calls.callAt(furthestReturn), /* returnedCount= */ 0),
            Optional.empty());
      }
      for (Path next : steps(path)) {
        if (seen.add(next.state())) {
          paths.add(next);
        }
      }
    }
    return new Result(
        new SearchResult.NotLinearizable(calls.callAt(furthestReturn), List.of()),
        Optional.empty());
  }

  private List<Path> steps(Path path) {
    State state = path.state();
    int dequeueDeadline = firstReturn(state.dequeues());
    // The next enqueue comes before all calls that are left, and so does a moment of emptiness.
    int deadline = Math.min(firstReturn(state.enqueues()), dequeueDeadline);
    List<Path> steps = new ArrayList<>();
    Map<Integer, Integer> earliestInvocationByValue = new HashMap<>();
    for (int dequeue : state.dequeues().open()) {
      int invoked = calls.invoked()[dequeue];
      if (values[dequeue] == NIL) {
        if (Math.max(path.latestInvocation(), invoked) < deadline) {
          return List.of(step(path, NO_CALL, dequeue)); // Waiting gains nothing.
        }
      } else if (earliestInvocationByValue.merge(values[dequeue], invoked, Math::min) == invoked) {
        // Of two equal dequeues, one that begins later and also ends later can wait.
        int enqueue = bestEnqueue(state, values[dequeue], deadline);
        if (enqueue != NO_CALL) {
          steps.add(step(path, enqueue, dequeue));
        }
      }
    }
    int used = state.crashedDequeues();
    if (used < crashedDequeues.length && calls.invoked()[crashedDequeues[used]] < dequeueDeadline) {
      for (int enqueue : state.enqueues().open()) {
        if (enqueue == bestEnqueue(state, values[enqueue], deadline)) {
          steps.add(step(path, enqueue, crashedDequeues[used]));
        }
      }
    }
    return List.copyOf(steps);
  }

  /** Of the enqueues of this value that can be next, the one that returns first. */
  private int bestEnqueue(State state, int value, int deadline) {
    for (int enqueue : state.enqueues().open()) {
      if (values[enqueue] == value && calls.invoked()[enqueue] < deadline) {
        return enqueue;
      }
    }
    List<Integer> crashed = crashedEnqueuesByValue.getOrDefault(value, List.of());
    int used = state.crashedEnqueues().getOrDefault(value, 0);
    return used < crashed.size() && calls.invoked()[crashed.get(used)] < deadline
        ? crashed.get(used)
        : NO_CALL;
  }

  private Path step(Path path, int enqueue, int dequeue) {
    State state = path.state();
    boolean hasCrashedEnqueue = enqueue != NO_CALL && calls.isCrashed(enqueue);
    Map<Integer, Integer> crashedEnqueues = state.crashedEnqueues();
    if (hasCrashedEnqueue) {
      crashedEnqueues = new HashMap<>(crashedEnqueues);
      crashedEnqueues.merge(values[enqueue], 1, Integer::sum);
    }
    State next =
        new State(
            without(state.enqueues(), enqueue, enqueues),
            without(state.dequeues(), dequeue, dequeues),
            crashedEnqueues,
            state.crashedDequeues() + (calls.isCrashed(dequeue) ? 1 : 0));
    // Calls are numbered in the order of invocation.
    int latest = Math.max(path.latestInvocation(), calls.invoked()[Math.max(enqueue, dequeue)]);
    int gain = hasCrashedEnqueue || calls.isCrashed(dequeue) ? -CRASH_PENALTY : 1;
    return new Path(path, enqueue, dequeue, next, latest, path.score() + gain);
  }

  /** Removes a call if it is open, and opens those that no longer wait for another. */
  private Left without(Left left, int call, int[] all) {
    List<Integer> open = new ArrayList<>(left.open());
    open.remove(Integer.valueOf(call));
    int next = left.next();
    while (next < all.length && (open.isEmpty() || calls.mayPrecede(all[next], open.getFirst()))) {
      open.add(all[next++]);
      open.sort(Comparator.comparingInt(each -> calls.returned()[each]));
    }
    return new Left(open, next);
  }

  private int firstReturn(Left left) {
    return left.open().isEmpty() ? Calls.NEVER : calls.returned()[left.open().getFirst()];
  }

  /**
   * Sorts the calls by the rank after which each takes effect; ties keep the order of the steps.
   */
  private int[] order(Path last) {
    Deque<Path> steps = new ArrayDeque<>();
    for (Path path = last; path.previous() != null; path = path.previous()) {
      steps.addFirst(path);
    }
    List<Integer> order = new ArrayList<>();
    int[] ranks = new int[calls.size()];
    int enqueueRank = -1;
    for (Path step : steps) {
      if (step.enqueue() == NO_CALL) {
        enqueueRank = step.latestInvocation();
      } else {
        enqueueRank = Math.max(enqueueRank, calls.invoked()[step.enqueue()]);
        ranks[step.enqueue()] = enqueueRank;
        order.add(step.enqueue());
      }
      ranks[step.dequeue()] = step.latestInvocation();
      order.add(step.dequeue());
    }
    Set<Integer> paired = new HashSet<>(order);
    for (int enqueue : enqueues) {
      if (!paired.contains(enqueue)) {
        ranks[enqueue] = Math.max(enqueueRank, calls.invoked()[enqueue]);
        order.add(enqueue);
      }
    }
    order.sort(Comparator.comparingInt(call -> ranks[call]));
    return order.stream().mapToInt(Integer::intValue).toArray();
  }

  private boolean isEnqueue(int call) {
    return calls.f(call).equals("enqueue");
  }
}
