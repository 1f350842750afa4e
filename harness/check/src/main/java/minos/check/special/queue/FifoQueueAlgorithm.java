package minos.check.special.queue;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;
import minos.history.Operation;

/**
 * Checks FIFO queues with unique values in near-linear time (Henzinger, Sezgin and Vafeiadis,
 * Aspect-Oriented Linearizability Proofs, 2013; extended to crashed calls, whose outcome is
 * unknown).
 *
 * <p>A value is certainly present from its enqueue's return to its dequeue's invocation. The calls
 * are linearizable unless:
 *
 * <ul>
 *   <li>a value was dequeued twice, or dequeued but never enqueued;
 *   <li>A was certainly enqueued before B, but B was certainly dequeued before A; or
 *   <li>a dequeue returned nothing although the queue was certainly non-empty throughout.
 * </ul>
 *
 * <p>A crashed enqueue counts only if its value was dequeued; otherwise it would only add
 * constraints.
 *
 * <p>A crashed dequeue may have taken a value that no dequeue returned. The i-th such value (by
 * enqueue return) is matched with the i-th crashed dequeue (by invocation). That dequeue then acts
 * as an ordinary dequeue that never returns. This matching is optimal:
 *
 * <ul>
 *   <li>A value that is not taken blocks all later values forever, so the oldest should be taken
 *       first.
 *   <li>A value taken earlier blocks for less time, so the earliest dequeues should be used.
 *   <li>Matching in order never keeps the queue non-empty for longer. It also meets deadlines best:
 *       a value must leave before a later value is dequeued, and that deadline comes first for
 *       older values.
 * </ul>
 *
 * <p>An instance holds the matching for a prefix of the events. A put is an enqueue, and a take is
 * a dequeue. An event's rank is its position; moment n lies between events n and n + 1. A core is
 * the set of calls that prove a contradiction.
 *
 * @param unreturnedValues values that no dequeue returned, in the order in which their enqueues
 *     returned
 * @param crashedDequeues the crashed dequeues, in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record FifoQueueAlgorithm(
    Calls calls,
    DistinctValueCalls valueCalls,
    ValueLifetimes lifetimes,
    int[] unreturnedValues,
    int[] crashedDequeues)
    implements SpecializedAlgorithm {
  private static final int NO_VALUE = SpecializedAlgorithm.NO_CALL;
  private static final int NO_MOMENT = SpecializedAlgorithm.NO_CALL;

  /**
   * Creates the algorithm; empty if a value is enqueued twice, or a call is not a queue operation.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue")
        .map(valueCalls -> of(valueCalls, calls.lastRank()));
  }

  @Override
  public boolean observesState() {
    return valueCalls.observesState();
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    return upTo(lastRank).contradiction();
  }

  @Override
  public int[] order(int lastRank) {
    FifoQueueAlgorithm match = upTo(lastRank);
    if (match.contradiction().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    return new FifoLinearization(match).order();
  }

  /**
   * Matches the dequeues of unknown outcome with values.
   *
   * @param lastRank the position of the last event to consider
   */
  private static FifoQueueAlgorithm of(DistinctValueCalls valueCalls, int lastRank) {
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
    return new FifoQueueAlgorithm(calls, valueCalls, lifetimes, unreturnedValues, crashedDequeues);
  }

  private FifoQueueAlgorithm upTo(int lastRank) {
    boolean coversSameEvents = lastRank + 1 == lifetimes.endMoment();
    return coversSameEvents ? this : of(valueCalls, lastRank);
  }

  private Optional<Contradiction> contradiction() {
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

  /**
   * {@inheritDoc}
   *
   * <p>A value enqueued and dequeued before a cutoff (an event position) cannot affect later calls.
   * A value is <em>overtaken</em> if a later value has left the queue, but no dequeue returned this
   * one. It must have gone to a crashed dequeue (one of unknown outcome). It is discarded together
   * with the earliest such dequeue.
   *
   * <p>If crashed dequeues are left over after that, the cutoff moves back to the enqueue of the
   * first value they could have taken. The cutoff also moves before any dequeue that spans it and
   * found the queue empty.
   */
  @Override
  public Discardable discardable(int rank) {
    int overtakenCount = overtakenCount(rank);
    int cutoff = rank;
    int earlierCutoff = moveCutoffBack(cutoff, overtakenCount);
    while (earlierCutoff < cutoff) {
      cutoff = earlierCutoff;
      earlierCutoff = moveCutoffBack(cutoff, overtakenCount);
    }
    BitSet discardable = new BitSet();
    for (int i = 0; i < overtakenCount && calls.invoked()[crashedDequeues[i]] < cutoff; i++) {
      discardable.set(lifetimes.putCall(unreturnedValues[i]));
      discardable.set(crashedDequeues[i]);
    }
    for (int value : takenBefore(cutoff)) {
      discardable.set(lifetimes.putCall(value));
      discardable.set(lifetimes.takeCall(value));
    }
    for (int call : lifetimes.emptyTakes()) {
      discardable.set(call, calls.returned()[call] < cutoff);
    }
    return new Discardable(discardable, /* resultingState= */ Optional.empty());
  }

  /** The values that were enqueued and dequeued before the cutoff. */
  private int[] takenBefore(int cutoff) {
    return lifetimes.valuesWhere(value ->
        lifetimes.takeReturnedAt(value) < cutoff
            && (lifetimes.putReturnedAt(value) < cutoff
                || lifetimes.putReturnedAt(value) == Calls.NEVER));
  }

  /** Returns how many values can no longer be dequeued, since later values have overtaken them. */
  private int overtakenCount(int cutoff) {
    int latestEnqueueOfTaken =
        IntStream.of(takenBefore(cutoff)).map(lifetimes::putInvokedAt).max().orElse(-1);
    int overtakenCount = 0;
    while (overtakenCount < unreturnedValues.length
        && lifetimes.putReturnedAt(unreturnedValues[overtakenCount]) < latestEnqueueOfTaken) {
      overtakenCount++;
    }
    return overtakenCount;
  }

  /**
   * Moves the cutoff back once, by the rules of {@link #discardable}; unchanged if none applies.
   */
  private int moveCutoffBack(int cutoff, int overtakenCount) {
    int earlierCutoff = cutoff;
    boolean hasSpareDequeue =
        overtakenCount < crashedDequeues.length
            && calls.invoked()[crashedDequeues[overtakenCount]] < cutoff;
    if (hasSpareDequeue && overtakenCount < unreturnedValues.length) {
      earlierCutoff =
          Math.min(earlierCutoff, lifetimes.putReturnedAt(unreturnedValues[overtakenCount]));
    }
    for (int call : lifetimes.emptyTakes()) {
      if (calls.returned()[call] >= earlierCutoff) {
        earlierCutoff = Math.min(earlierCutoff, calls.invoked()[call]);
      }
    }
    return earlierCutoff;
  }
}
