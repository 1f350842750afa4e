package minos.check.special.queue;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;
import minos.history.Operation;

/**
 * Matches a FIFO queue's crashed dequeues (those of unknown outcome) with the values they may have
 * removed, and finds contradictions. It considers only a prefix of the events. See {@link
 * FifoQueueAlgorithm} for the rules. A put is an enqueue, and a take is a dequeue. An event's rank
 * is its position; moment n lies between events n and n + 1. A core is the set of calls that prove
 * a contradiction.
 *
 * @param unreturnedValues values that no dequeue returned, in the order in which their enqueues
 *     returned
 * @param crashedDequeues the crashed dequeues, in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record FifoMatch(
    Calls calls,
    DistinctValueCalls valueCalls,
    ValueLifetimes lifetimes,
    int[] unreturnedValues,
    int[] crashedDequeues) {
  private static final int NO_VALUE = SpecializedAlgorithm.NO_CALL;
  private static final int NO_MOMENT = SpecializedAlgorithm.NO_CALL;

  /**
   * Matches the dequeues of unknown outcome with values.
   *
   * @param lastRank the position of the last event to consider
   */
  static FifoMatch of(DistinctValueCalls valueCalls, int lastRank) {
    Calls calls = valueCalls.calls();
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, lastRank);
    int[] unreturnedValues = Indices.sorted(lifetimes.neverTaken(), lifetimes::putReturnedAt);
    int[] crashedDequeues =
        Indices.where(
            calls.size(),
            call ->
                lifetimes.returnedAt(call) == Calls.NEVER
                    && calls.invoked()[call] <= lastRank
                    && !valueCalls.putCalls().get(call));
    for (int i = 0; i < Math.min(unreturnedValues.length, crashedDequeues.length); i++) {
      lifetimes.assumeTaken(unreturnedValues[i], crashedDequeues[i]);
    }
    return new FifoMatch(calls, valueCalls, lifetimes, unreturnedValues, crashedDequeues);
  }

  FifoMatch upTo(int lastRank) {
    boolean coversSameEvents = lastRank + 1 == lifetimes.endMoment();
    return coversSameEvents ? this : of(valueCalls, lastRank);
  }

  Optional<Contradiction> contradiction() {
    return lifetimes.contradiction().or(this::overtaken).or(this::neverEmpty);
  }

  /** For each moment t, the latest moment up to t when the queue may have been empty. */
  int[] lastEmptyMoments() {
    int[] presentCounts =
        lifetimes.presentCountsByMoment(lifetimes.valuesWhere(lifetimes::isCertainlyPresent));
    int[] lastEmpty = new int[presentCounts.length];
    int emptyMoment = NO_MOMENT;
    for (int moment = 0; moment < presentCounts.length; moment++) {
      if (presentCounts[moment] == 0) {
        emptyMoment = moment;
      }
      lastEmpty[moment] = emptyMoment;
    }
    return lastEmpty;
  }

  /**
   * Looks for a FIFO violation. At each enqueue, compares the new value with the earlier value that
   * leaves last.
   */
  private Optional<Contradiction> overtaken() {
    int valueLeavingLast = NO_VALUE;
    for (int rank = 0; rank < lifetimes.endMoment(); rank++) {
      int call = calls.callAt(rank);
      if (valueCalls.putCalls().get(call)) {
        int value = valueCalls.valueByCall()[call];
        if (calls.isReturnAt(rank)) {
          valueLeavingLast = dequeuedLater(valueLeavingLast, value);
        } else if (valueLeavingLast != NO_VALUE
            && lifetimes.takeReturnedAt(value) < lifetimes.takeInvokedAt(valueLeavingLast)) {
          return Optional.of(overtakenContradiction(valueLeavingLast, value));
        }
      }
    }
    return Optional.empty();
  }

  /** The value whose dequeue began later; {@code latestSoFar} may be {@link #NO_VALUE}. */
  private int dequeuedLater(int latestSoFar, int value) {
    return latestSoFar == NO_VALUE
            || lifetimes.takeInvokedAt(value) > lifetimes.takeInvokedAt(latestSoFar)
        ? value
        : latestSoFar;
  }

  /**
   * The contradiction for {@code first} being enqueued before {@code second} but dequeued after it.
   */
  private Contradiction overtakenContradiction(int first, int second) {
    BitSet core = new BitSet();
    addPresenceEvidence(core, first, lifetimes.takeReturnedAt(second));
    boolean wasDequeued = lifetimes.takeReturnedAt(first) != Calls.NEVER;
    Certificate overtaken =
        new Certificate.Overtaken(
            calls.operation(lifetimes.putCall(second)),
            calls.operation(lifetimes.takeCall(second)),
            selectOperations(core, /* selectsEnqueues= */ true),
            wasDequeued ? List.of() : selectOperations(core, /* selectsEnqueues= */ false),
            wasDequeued
                ? Optional.of(calls.operation(lifetimes.takeCall(first)))
                : Optional.empty());
    core.set(lifetimes.putCall(second));
    core.set(lifetimes.takeCall(second));
    return new Contradiction(core, overtaken);
  }

  private List<Operation> selectOperations(BitSet selected, boolean selectsEnqueues) {
    return selected.stream()
        .filter(call -> valueCalls.putCalls().get(call) == selectsEnqueues)
        .mapToObj(calls::operation)
        .toList();
  }

  /** Adds the calls that show how long a value was in the queue before {@code untilRank}. */
  private void addPresenceEvidence(BitSet core, int value, int untilRank) {
    core.set(lifetimes.putCall(value));
    if (lifetimes.takeReturnedAt(value) != Calls.NEVER) {
      core.set(lifetimes.takeCall(value));
      return;
    }
    // No dequeue returned the value. Add the crashed dequeues that may have taken it,
    // and the older values that would have used them up first.
    for (int i = 0;
        i < crashedDequeues.length && calls.invoked()[crashedDequeues[i]] < untilRank;
        i++) {
      core.set(crashedDequeues[i]);
    }
    for (int i = 0; crashedDequeues.length > 0 && unreturnedValues[i] != value; i++) {
      core.set(lifetimes.putCall(unreturnedValues[i]));
    }
  }

  /** Looks for a dequeue that returned nothing although the queue was non-empty throughout. */
  private Optional<Contradiction> neverEmpty() {
    int[] lastEmpty = lastEmptyMoments();
    return IntStream.of(lifetimes.emptyTakes())
        .filter(call -> lastEmpty[lifetimes.returnedAt(call) - 1] < calls.invoked()[call])
        .boxed()
        .findFirst()
        .map(this::neverEmptyContradiction);
  }

  private Contradiction neverEmptyContradiction(int emptyTake) {
    BitSet core = new BitSet();
    // Cover the dequeue's whole duration with values that were in the queue.
    for (int moment = calls.invoked()[emptyTake]; moment < lifetimes.returnedAt(emptyTake); ) {
      int value = longestStayingValue(moment);
      addPresenceEvidence(core, value, lifetimes.returnedAt(emptyTake));
      moment = lifetimes.takeInvokedAt(value);
    }
    List<Operation> evidence = calls.operations(core);
    core.set(emptyTake);
    boolean involvesCrashedDequeue =
        crashedDequeues.length > 0
            && calls.invoked()[crashedDequeues[0]] <= lifetimes.returnedAt(emptyTake);
    if (!involvesCrashedDequeue) {
      return new Contradiction(
          core, new Certificate.NeverEmpty(calls.operation(emptyTake), evidence));
    }
    int lastReturn =
        core.stream()
            .map(lifetimes::returnedAt)
            .filter(rank -> rank != Calls.NEVER)
            .max()
            .orElseThrow();
    return Contradiction.noOrder(calls, core, calls.callAt(lastReturn));
  }

  /** The value that is in the queue at a moment and stays longest. */
  private int longestStayingValue(int moment) {
    int[] presentValues =
        lifetimes.valuesWhere(value ->
            lifetimes.putReturnedAt(value) <= moment && lifetimes.isCertainlyPresent(value));
    return IntStream.of(presentValues).reduce(NO_VALUE, this::dequeuedLater);
  }
}
