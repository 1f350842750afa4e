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
 * @param found for each call, how many additions it found; -1 for an addition
 * @param unit what each addition adds
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record FixedIncrementCounterAlgorithm(Calls calls, long[] found, long initial, long unit)
    implements SpecializedAlgorithm {
  private static final int NAMED_MAX = 32;
  private static final long ADDS = -1;
  private static final long FOUND_NOTHING = -2;

  /** Stands for a result that no number of additions gives. */
  private static final long IMPOSSIBLE = Long.MAX_VALUE;

  /**
   * Creates the algorithm; empty if different numbers are added, or 0, or if some call does not
   * belong to a counter.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls, long initial) {
    Columns columns = calls.columns();
    long[] found = new long[calls.size()];
    long unit = 0;
    for (int call = 0; call < found.length; call++) {
      int op = calls.op()[call];
      Optional<Long> added = added(columns, op);
      if (added.isPresent()) {
        if (added.get() == 0 || (unit != 0 && unit != added.get())) {
          return Optional.empty();
        }
        unit = added.get();
        found[call] = ADDS;
      }
    }
    for (int call = 0; call < found.length; call++) {
      int op = calls.op()[call];
      if (found[call] != ADDS) {
        if (!calls.f(call).equals("read")) {
          return Optional.empty();
        }
        found[call] = FOUND_NOTHING;
        if (!calls.isCrashed(call) && columns.result(op) != Values.NIL) {
          if (!(columns.values().get(columns.result(op)) instanceof Long count)) {
            return Optional.empty();
          }
          found[call] = additions(count, initial, unit);
        }
      }
    }
    return Optional.of(new FixedIncrementCounterAlgorithm(calls, found, initial, unit));
  }

  private static Optional<Long> added(Columns columns, int op) {
    try {
      return Counter.added(columns.fAt(columns.f(op)), columns.values().get(columns.argument(op)));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.of(0L);
    }
  }

  private static long additions(long count, long initial, long unit) {
    long more = count - initial;
    if (more == 0) {
      return 0;
    }
    boolean overflows = ((count ^ initial) & (count ^ more)) < 0;
    return unit != 0 && !overflows && more % unit == 0 && more / unit > 0
        ? more / unit
        : IMPOSSIBLE;
  }

  @Override
  public boolean observes() {
    return Arrays.stream(found).anyMatch(count -> count != ADDS && count != FOUND_NOTHING);
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    return new Count(last).clash();
  }

  /**
   * Additions that were done before the event, and reads that found at most their sum: later calls
   * neither undo them nor come before them. None if the sum overflows.
   */
  @Override
  public Forgettable forgettable(int rank) {
    Count count = new Count(rank - 1);
    if (count.clash().isPresent()) {
      throw new IllegalStateException("no call can be forgotten after a contradiction");
    }
    long done = count.leftAt.size();
    BitSet past = (BitSet) count.done.clone();
    for (int call = 0; call < found.length && calls.invoked()[call] < rank; call++) {
      if (found[call] != ADDS && (calls.returned()[call] < rank || found[call] <= done)) {
        past.set(call);
      }
    }
    try {
      return new Forgettable(
          past, Optional.of(Math.addExact(initial, Math.multiplyExact(unit, done))));
    } catch (ArithmeticException e) {
      return Forgettable.NONE;
    }
  }

  @Override
  public int[] order(int last) {
    Count count = new Count(last);
    if (count.clash().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    int[] place = new int[calls.size()];
    BitSet silent = new BitSet();
    BitSet placed = new BitSet();
    for (int i = 0; i < count.order.size(); i++) {
      place[count.order.get(i)] = 2 * i + 1;
      placed.set(count.order.get(i));
    }
    for (int call = 0; call < place.length; call++) {
      if (found[call] != ADDS && calls.returned()[call] <= last) {
        boolean says = found[call] != FOUND_NOTHING;
        place[call] = says ? (int) (2 * found[call]) : 0;
        placed.set(call, says);
        silent.set(call, !says);
      }
    }
    return CallSorting.insert(
        calls,
        Indices.sorted(placed.stream().toArray(), call -> place[call]),
        silent.stream().toArray());
  }

  /** One pass over the events. */
  private final class Count {
    private final int last;
    private final BitSet done = new BitSet();
    private final PriorityQueue<Long> open = new PriorityQueue<>();

    private final List<Integer> order = new ArrayList<>();

    /** For each count, the rank of the event at which it ended. */
    private final List<Integer> leftAt = new ArrayList<>();

    Count(int last) {
      this.last = last;
    }

    Optional<Contradiction> clash() {
      for (int rank = 0; rank < calls.events().length && rank <= last; rank++) {
        int call = calls.events()[rank] >> 1;
        boolean ends = (calls.events()[rank] & 1) == 1;
        if (found[call] == ADDS) {
          if (!ends) {
            open.add((long) calls.returned()[call] << 32 | call);
          } else if (!done.get(call)) {
            move(call, rank);
          }
        } else if (ends && found[call] != FOUND_NOTHING && !isFound(call, rank)) {
          return Optional.of(found[call] > leftAt.size() ? tooFew(call) : tooMany(call));
        }
      }
      return Optional.empty();
    }

    private void move(int addition, int rank) {
      done.set(addition);
      order.add(addition);
      leftAt.add(rank);
    }

    /**
     * Performs the additions that a read needs, and returns whether the counter had the read's
     * result while the read was open.
     */
    private boolean isFound(int read, int rank) {
      while (leftAt.size() < found[read] && !open.isEmpty()) {
        int next = (int) (long) open.poll();
        if (!done.get(next)) {
          move(next, rank);
        }
      }
      return leftAt.size() == found[read]
          || (leftAt.size() > found[read] && leftAt.get((int) found[read]) > calls.invoked()[read]);
    }

    private Contradiction tooFew(int read) {
      int begun = done.cardinality();
      BitSet named = begun <= NAMED_MAX ? (BitSet) done.clone() : new BitSet();
      return miscounted(read, found[read] == IMPOSSIBLE ? -1 : begun, true, named);
    }

    private Contradiction tooMany(int read) {
      BitSet before = new BitSet();
      for (int call = 0; call < read && before.cardinality() <= found[read]; call++) {
        before.set(call, found[call] == ADDS && calls.precedes(call, read));
      }
      return before.cardinality() > found[read]
          ? miscounted(read, found[read] + 1, false, before)
          : byAnother(read).orElseGet(() -> noOrder(read));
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
    private Optional<Contradiction> byAnother(int read) {
      for (int other = 0; other < read; other++) {
        if (found[other] > found[read] && calls.precedes(other, read)) {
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
      for (int call = 0; call < found.length; call++) {
        all.set(call, calls.invoked()[call] < calls.returned()[read]);
      }
      return Contradiction.noOrder(calls, all, read);
    }
  }
}
