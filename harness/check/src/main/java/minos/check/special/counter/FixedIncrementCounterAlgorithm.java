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
 * Checks counters whose additions all add the same number, in O(n log n).
 *
 * <p>A greedy pass applies an addition only when forced: when it returns, or when a read returns a
 * higher count. Delaying is safe, since it keeps each count readable for as long as possible.
 * Additions are interchangeable, so the pass picks the earliest to return, and crashed additions
 * (those of unknown outcome) last. A read that fails in this order fails in every order. An event's
 * rank is its position among all invocations and returns.
 *
 * @param observedAdds for each read, the number of additions that its result implies, or {@link
 *     #NO_RESULT} or {@link #IMPOSSIBLE}; {@link #ADDITION} for an addition
 * @param increment the amount of each addition
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record FixedIncrementCounterAlgorithm(
    Calls calls, long[] observedAdds, long initial, long increment)
    implements SpecializedAlgorithm {
  /** The most additions that a certificate (proof) lists; beyond this, it lists none. */
  private static final int CERTIFICATE_ADDS_MAX = 32;

  private static final long ADDITION = -1;
  private static final long NO_RESULT = -2;

  /** The bound in a certificate if no number of additions gives the result. */
  private static final long NO_BOUND = -1;

  /** Marks a result that is not {@code initial + n * increment}. */
  private static final long IMPOSSIBLE = Long.MAX_VALUE;

  /** Creates the algorithm; empty unless all calls are reads or add the same nonzero amount. */
  public static Optional<SpecializedAlgorithm> of(Calls calls, long initial) {
    Columns columns = calls.columns();
    long[] observedAdds = new long[calls.size()];
    long increment = 0;
    for (int call = 0; call < observedAdds.length; call++) {
      int op = calls.op()[call];
      Optional<Long> added = addedAmount(columns, op);
      if (added.isPresent()) {
        boolean differsFromEarlier = increment != 0 && increment != added.get();
        if (added.get() == 0 || differsFromEarlier) {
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
          if (!(columns.resultValue(op) instanceof Long count)) {
            return Optional.empty();
          }
          observedAdds[call] = impliedAdditions(count, initial, increment);
        }
      }
    }
    return Optional.of(new FixedIncrementCounterAlgorithm(calls, observedAdds, initial, increment));
  }

  private static Optional<Long> addedAmount(Columns columns, int op) {
    try {
      String operationName = columns.nameOf(op);
      return Counter.added(operationName, columns.argumentValue(op));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.of(0L); // A malformed amount: 0 makes of() decline this history.
    }
  }

  private static long impliedAdditions(long count, long initial, long increment) {
    long difference = count - initial;
    if (difference == 0) {
      return 0;
    }
    // The overflow test of Math.subtractExact, without the exception.
    boolean overflows = ((count ^ initial) & (count ^ difference)) < 0;
    if (increment == 0 || overflows || difference % increment != 0) {
      return IMPOSSIBLE;
    }
    long additions = difference / increment;
    return additions > 0 ? additions : IMPOSSIBLE;
  }

  @Override
  public boolean observesState() {
    return Arrays.stream(observedAdds).anyMatch(count -> count != ADDITION && count != NO_RESULT);
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    return new GreedyPass(lastRank).findContradiction();
  }

  /**
   * Discards the additions applied before the event at {@code rank}, and the reads that saw no more
   * than these additions. No later call can precede the discarded calls. Discards nothing if the
   * sum overflows.
   */
  @Override
  public Discardable discardable(int rank) {
    GreedyPass pass = new GreedyPass(rank - 1);
    if (pass.findContradiction().isPresent()) {
      throw new IllegalStateException("no call can be forgotten after a contradiction");
    }
    long appliedCount = pass.appliedAtRanks.size();
    BitSet discarded = (BitSet) pass.appliedAdds.clone();
    for (int call = 0; call < observedAdds.length && calls.invoked()[call] < rank; call++) {
      boolean isRead = observedAdds[call] != ADDITION;
      if (isRead && (calls.returned()[call] < rank || observedAdds[call] <= appliedCount)) {
        discarded.set(call);
      }
    }
    try {
      return new Discardable(
          discarded,
          Optional.of(Math.addExact(initial, Math.multiplyExact(increment, appliedCount))));
    } catch (ArithmeticException e) {
      return Discardable.NONE;
    }
  }

  @Override
  public int[] order(int lastRank) {
    GreedyPass pass = new GreedyPass(lastRank);
    if (pass.findContradiction().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    // The n-th addition gets position 2n - 1, and a read that saw n additions gets position 2n.
    int[] position = new int[calls.size()];
    BitSet readsWithoutResult = new BitSet();
    BitSet placed = new BitSet();
    for (int i = 0; i < pass.order.size(); i++) {
      position[pass.order.get(i)] = 2 * i + 1;
      placed.set(pass.order.get(i));
    }
    for (int call = 0; call < position.length; call++) {
      if (observedAdds[call] != ADDITION && calls.returned()[call] <= lastRank) {
        boolean hasResult = observedAdds[call] != NO_RESULT;
        position[call] = hasResult ? (int) (2 * observedAdds[call]) : 0;
        placed.set(call, hasResult);
        readsWithoutResult.set(call, !hasResult);
      }
    }
    return CallSorting.insertByRealTime(
        calls,
        Indices.sorted(placed.stream().toArray(), call -> position[call]),
        readsWithoutResult.stream().toArray());
  }

  /** One pass over the events. */
  private final class GreedyPass {
    private final int lastRank;
    private final BitSet appliedAdds = new BitSet();

    /** The invoked additions, earliest return first, each as {@code returnRank << 32 | call}. */
    private final PriorityQueue<Long> openAdds = new PriorityQueue<>();

    private final List<Integer> order = new ArrayList<>();

    /** Entry n is the rank (position) of the event at which addition n + 1 was applied. */
    private final List<Integer> appliedAtRanks = new ArrayList<>();

    GreedyPass(int lastRank) {
      this.lastRank = lastRank;
    }

    Optional<Contradiction> findContradiction() {
      for (int rank = 0; rank < calls.events().length && rank <= lastRank; rank++) {
        int call = calls.callAt(rank);
        boolean isReturn = calls.isReturnAt(rank);
        if (observedAdds[call] == ADDITION) {
          if (!isReturn) {
            openAdds.add((long) calls.returned()[call] << 32 | call);
          } else if (!appliedAdds.get(call)) {
            applyAddition(call, rank);
          }
        } else if (isReturn && observedAdds[call] != NO_RESULT) {
          applyAdditionsNeededBy(call, rank);
          if (!heldCountDuring(call)) {
            boolean isTooHigh = observedAdds[call] > appliedAtRanks.size();
            return Optional.of(isTooHigh ? readTooHigh(call) : readTooLow(call));
          }
        }
      }
      return Optional.empty();
    }

    private void applyAddition(int addition, int rank) {
      appliedAdds.set(addition);
      order.add(addition);
      appliedAtRanks.add(rank);
    }

    private void applyAdditionsNeededBy(int read, int rank) {
      while (appliedAtRanks.size() < observedAdds[read] && !openAdds.isEmpty()) {
        int next = openAdds.remove().intValue(); // the low 32 bits
        if (!appliedAdds.get(next)) {
          applyAddition(next, rank);
        }
      }
    }

    /** Whether the counter held the read's result at some point during the read. */
    private boolean heldCountDuring(int read) {
      return appliedAtRanks.size() == observedAdds[read]
          || (appliedAtRanks.size() > observedAdds[read]
              && appliedAtRanks.get((int) observedAdds[read]) > calls.invoked()[read]);
    }

    private Contradiction readTooHigh(int read) {
      // Every addition begun so far has been applied for this read, and they were too few.
      int begunCount = appliedAdds.cardinality();
      BitSet listedAdds =
          begunCount <= CERTIFICATE_ADDS_MAX ? (BitSet) appliedAdds.clone() : new BitSet();
      long bound = observedAdds[read] == IMPOSSIBLE ? NO_BOUND : begunCount;
      return miscounted(read, bound, /* isTooHigh= */ true, listedAdds);
    }

    private Contradiction readTooLow(int read) {
      BitSet precedingAdds = new BitSet();
      for (int call = 0; call < read && precedingAdds.cardinality() <= observedAdds[read]; call++) {
        precedingAdds.set(call, observedAdds[call] == ADDITION && calls.precedes(call, read));
      }
      return precedingAdds.cardinality() > observedAdds[read]
          ? miscounted(read, observedAdds[read] + 1, /* isTooHigh= */ false, precedingAdds)
          : earlierHigherRead(read).orElseGet(() -> noOrder(read));
    }

    private Contradiction miscounted(int read, long bound, boolean isTooHigh, BitSet additions) {
      BitSet contradictingCalls = (BitSet) additions.clone();
      contradictingCalls.set(read);
      List<Operation> listedAdds = calls.operations(additions);
      return new Contradiction(
          contradictingCalls,
          new Certificate.Miscounted(
              calls.operation(read),
              /* baseline= */ Optional.empty(),
              bound,
              isTooHigh,
              listedAdds));
    }

    private Optional<Contradiction> earlierHigherRead(int read) {
      for (int other = 0; other < read; other++) {
        if (observedAdds[other] > observedAdds[read] && calls.precedes(other, read)) {
          return Optional.of(
              Contradiction.of(
                  new Certificate.Miscounted(
                      calls.operation(read),
                      Optional.of(calls.operation(other)),
                      /* bound= */ 0,
                      /* isTooHigh= */ false,
                      /* additions= */ List.of()),
                  other,
                  read));
        }
      }
      return Optional.empty();
    }

    private Contradiction noOrder(int read) {
      BitSet begunCalls = new BitSet();
      for (int call = 0; call < observedAdds.length; call++) {
        begunCalls.set(call, calls.mayPrecede(call, read));
      }
      return Contradiction.noOrder(calls, begunCalls, read);
    }
  }
}
