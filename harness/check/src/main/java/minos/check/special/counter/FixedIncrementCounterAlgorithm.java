package minos.check.special.counter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Columns;
import minos.history.Indices;
import minos.history.Operation;
import minos.history.Values;
import minos.model.Counter;

/**
 * Checks counters whose additions all add the same number, in time n log n.
 *
 * <p>All additions do the same, so only their number and order matter. The algorithm goes through
 * the events and does an addition only when it must: when it returns, or when a read returns that
 * found a higher count. Then the additions that return first are done first, and those of unknown
 * outcome last. Doing fewer additions is never worse: an addition can also be done later, until it
 * returns, and a read must find its count at some moment between its invocation and its return, so
 * each count should last as long as possible. Exchanging two open additions in an order changes
 * nothing, so the earliest deadline can go first. So if a read fails with this choice, it fails in
 * every order.
 *
 * @param observedAdds for each call, how many additions it found; -1 for an addition
 * @param increment what each addition adds
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record FixedIncrementCounterAlgorithm(
    Calls calls, long[] observedAdds, long initial, long increment)
    implements SpecializedAlgorithm {
  private static final int NAMED_MAX = 32;
  private static final long ADDITION = -1;
  private static final long NO_RESULT = -2;

  /** Stands for a result that no number of additions gives. */
  private static final long IMPOSSIBLE = Long.MAX_VALUE;

  /**
   * Creates the algorithm; empty if different numbers are added, or 0, or if some call does not
   * belong to a counter.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls, long initial) {
    Columns columns = calls.columns();
    long[] observedAdds = new long[calls.size()];
    long increment = 0;
    for (int call = 0; call < observedAdds.length; call++) {
      int op = calls.op()[call];
      Optional<Long> added = added(columns, op);
      if (added.isPresent()) {
        if (added.get() == 0 || (increment != 0 && increment != added.get())) {
          return Optional.empty();
        }
        increment = added.get();
        observedAdds[call] = ADDITION;
      }
    }
    for (int call = 0; call < observedAdds.length; call++) {
      int op = calls.op()[call];
      if (observedAdds[call] != ADDITION) {
        if (!calls.f(call).equals("read")) {
          return Optional.empty();
        }
        observedAdds[call] = NO_RESULT;
        if (!calls.isCrashed(call) && columns.result(op) != Values.NIL) {
          if (!(columns.values().get(columns.result(op)) instanceof Long count)) {
            return Optional.empty();
          }
          observedAdds[call] = additions(count, initial, increment);
        }
      }
    }
    return Optional.of(new FixedIncrementCounterAlgorithm(calls, observedAdds, initial, increment));
  }

  private static Optional<Long> added(Columns columns, int op) {
    try {
      return Counter.added(columns.fAt(columns.f(op)), columns.values().get(columns.argument(op)));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.of(0L);
    }
  }

  private static long additions(long count, long initial, long increment) {
    long difference = count - initial;
    if (difference == 0) {
      return 0;
    }
    boolean overflows = ((count ^ initial) & (count ^ difference)) < 0;
    return increment != 0 && !overflows && difference % increment == 0 && difference / increment > 0
        ? difference / increment
        : IMPOSSIBLE;
  }

  @Override
  public boolean observes() {
    return Arrays.stream(observedAdds).anyMatch(count -> count != ADDITION && count != NO_RESULT);
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    return new GreedyPass(last).findContradiction();
  }

  /**
   * Additions that were done before the event, and reads that found at most their sum: later calls
   * neither undo them nor come before them. None if the sum overflows.
   */
  @Override
  public Forgettable forgettable(int rank) {
    GreedyPass pass = new GreedyPass(rank - 1);
    if (pass.findContradiction().isPresent()) {
      throw new IllegalStateException("no call can be forgotten after a contradiction");
    }
    long done = pass.incrementRanks.size();
    BitSet past = (BitSet) pass.done.clone();
    for (int call = 0; call < observedAdds.length && calls.invoked()[call] < rank; call++) {
      if (observedAdds[call] != ADDITION
          && (calls.returned()[call] < rank || observedAdds[call] <= done)) {
        past.set(call);
      }
    }
    try {
      return new Forgettable(
          past, Optional.of(Math.addExact(initial, Math.multiplyExact(increment, done))));
    } catch (ArithmeticException e) {
      return Forgettable.NONE;
    }
  }

  @Override
  public int[] order(int last) {
    GreedyPass pass = new GreedyPass(last);
    if (pass.findContradiction().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    int[] place = new int[calls.size()];
    BitSet readsWithoutResult = new BitSet();
    BitSet placed = new BitSet();
    for (int i = 0; i < pass.order.size(); i++) {
      place[pass.order.get(i)] = 2 * i + 1;
      placed.set(pass.order.get(i));
    }
    for (int call = 0; call < place.length; call++) {
      if (observedAdds[call] != ADDITION && calls.returned()[call] <= last) {
        boolean hasResult = observedAdds[call] != NO_RESULT;
        place[call] = hasResult ? (int) (2 * observedAdds[call]) : 0;
        placed.set(call, hasResult);
        readsWithoutResult.set(call, !hasResult);
      }
    }
    return CallSorting.insert(
        calls,
        Indices.sorted(placed.stream().toArray(), call -> place[call]),
        readsWithoutResult.stream().toArray());
  }

  /** One pass over the events. */
  private final class GreedyPass {
    private final int last;
    private final BitSet done = new BitSet();
    private final PriorityQueue<Long> open = new PriorityQueue<>();

    private final List<Integer> order = new ArrayList<>();

    /** For each count, the rank of the event at which the counter moved past it. */
    private final List<Integer> incrementRanks = new ArrayList<>();

    GreedyPass(int last) {
      this.last = last;
    }

    Optional<Contradiction> findContradiction() {
      for (int rank = 0; rank < calls.events().length && rank <= last; rank++) {
        int call = calls.events()[rank] >> 1;
        boolean ends = (calls.events()[rank] & 1) == 1;
        if (observedAdds[call] == ADDITION) {
          if (!ends) {
            open.add((long) calls.returned()[call] << 32 | call);
          } else if (!done.get(call)) {
            applyAddition(call, rank);
          }
        } else if (ends && observedAdds[call] != NO_RESULT && !trySatisfyRead(call, rank)) {
          return Optional.of(
              observedAdds[call] > incrementRanks.size() ? readTooHigh(call) : readTooLow(call));
        }
      }
      return Optional.empty();
    }

    private void applyAddition(int addition, int rank) {
      done.set(addition);
      order.add(addition);
      incrementRanks.add(rank);
    }

    /**
     * Performs the additions that a read needs, and returns whether the counter had the read's
     * result while the read was open.
     */
    private boolean trySatisfyRead(int read, int rank) {
      while (incrementRanks.size() < observedAdds[read] && !open.isEmpty()) {
        int next = (int) (long) open.poll();
        if (!done.get(next)) {
          applyAddition(next, rank);
        }
      }
      return incrementRanks.size() == observedAdds[read]
          || (incrementRanks.size() > observedAdds[read]
              && incrementRanks.get((int) observedAdds[read]) > calls.invoked()[read]);
    }

    private Contradiction readTooHigh(int read) {
      int begun = done.cardinality();
      BitSet named = begun <= NAMED_MAX ? (BitSet) done.clone() : new BitSet();
      return miscounted(read, observedAdds[read] == IMPOSSIBLE ? -1 : begun, true, named);
    }

    private Contradiction readTooLow(int read) {
      BitSet before = new BitSet();
      for (int call = 0; call < read && before.cardinality() <= observedAdds[read]; call++) {
        before.set(call, observedAdds[call] == ADDITION && calls.precedes(call, read));
      }
      return before.cardinality() > observedAdds[read]
          ? miscounted(read, observedAdds[read] + 1, false, before)
          : earlierHigherRead(read).orElseGet(() -> noOrder(read));
    }

    private Contradiction miscounted(int read, long count, boolean isTooMany, BitSet additions) {
      BitSet core = (BitSet) additions.clone();
      core.set(read);
      List<Operation> named = calls.operations(additions);
      return new Contradiction(
          core,
          new Certificate.Miscounted(
              calls.operation(read), Optional.empty(), count, isTooMany, named));
    }

    /** Looks for an earlier read that found more. */
    private Optional<Contradiction> earlierHigherRead(int read) {
      for (int other = 0; other < read; other++) {
        if (observedAdds[other] > observedAdds[read] && calls.precedes(other, read)) {
          return Optional.of(
              Contradiction.of(
                  new Certificate.Miscounted(
                      calls.operation(read),
                      Optional.of(calls.operation(other)),
                      0,
                      false,
                      List.of()),
                  other,
                  read));
        }
      }
      return Optional.empty();
    }

    private Contradiction noOrder(int read) {
      BitSet all = new BitSet();
      for (int call = 0; call < observedAdds.length; call++) {
        all.set(call, calls.invoked()[call] < calls.returned()[read]);
      }
      return Contradiction.noOrder(calls, all, read);
    }
  }
}
