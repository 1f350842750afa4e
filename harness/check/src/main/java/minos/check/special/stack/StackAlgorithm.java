package minos.check.special.stack;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;
import minos.history.Operation;

/**
 * Checks stacks with unique values in near-linear time.
 *
 * <p>A value is certainly in the stack from the return of its push to the invocation of its pop. If
 * the pop was invoked before the push returned, both can take effect together; the value then
 * blocks nothing and is omitted. For the other values:
 *
 * <ol>
 *   <li>The stack can be empty at all moments at which no value is certainly in it. Proof: take any
 *       linearization and such a moment t. Each value in the stack at t can either be popped by t
 *       or pushed after t. Move those pops before t, top first, and those pushes after t, bottom
 *       first. Lifetimes only shrink, so each pop still finds its value on top. So the values
 *       before and after t can be checked separately.
 *   <li>If there is no such moment, the stack is non-empty from the first push return A to the last
 *       pop invocation B, so one value is at the bottom throughout. Its push began before A, and
 *       its pop returned after B. Any such value can be chosen, since the bottom value blocks
 *       nothing. Remove it and check the rest. If there is no such value, the calls contradict each
 *       other.
 * </ol>
 *
 * <p>{@link StackNesting} removes values in this way, from the earliest moment on. Only pushes open
 * at that moment, at most one per client, are candidates for the bottom.
 *
 * <p>A push of unknown outcome happened if its value was popped; otherwise it is omitted. A pop of
 * unknown outcome (a crashed pop) may have taken a value that no other pop returned; such a value
 * must be gone before a value below it is popped. {@link CrashedTakeMatcher} matches these pops
 * with values, which reduces the problem to the case above. The matching finds most orders, but not
 * all; inconclusive cases go to the general search. Shared code calls a push a put, and a pop a
 * take. A rank is the position of an event (an invocation or a return), and moment n lies between
 * events n and n + 1.
 */
public final class StackAlgorithm extends PutAndTakeAlgorithm {

  private StackAlgorithm(DistinctValueCalls valueCalls) {
    super(valueCalls);
  }

  /**
   * Creates the algorithm; empty unless all calls are stack operations on unique values. Also empty
   * if crashed pops make the result inconclusive.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "push", "pop")
        .map(StackAlgorithm::new)
        .filter(PutAndTakeAlgorithm::isConclusive)
        .map(SpecializedAlgorithm.class::cast);
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, lastRank).addLaterTakes();
    if (lifetimes.contradiction().isPresent()) {
      return lifetimes.contradiction();
    }
    StackNesting nesting = nesting(lifetimes, /* includeUnknownTakes= */ false);
    for (int pop : lifetimes.emptyTakes()) {
      if (firstEmptyMomentSinceInvocation(nesting, pop) >= calls().returned()[pop]) {
        int[] blockingValues =
            nesting.minimalCover(calls().invoked()[pop], calls().returned()[pop]);
        return Optional.of(neverEmptyContradiction(lifetimes, pop, blockingValues));
      }
    }
    if (!nesting.tryNest()) {
      return Optional.of(poppedFromBelow(lifetimes, nesting.unnestableValues()));
    }
    return crashedTakes.length == 0
        ? Optional.empty()
        : matcher(lifetimes).tooFewTakesContradiction();
  }

  /**
   * Prepares the nesting of the values that are certainly in the stack at some moment.
   *
   * @param includeUnknownTakes whether to include values that only a crashed pop could have taken
   */
  private StackNesting nesting(ValueLifetimes lifetimes, boolean includeUnknownTakes) {
    boolean includesAll = includeUnknownTakes || crashedTakes.length == 0;
    IntPredicate needsNesting =
        value ->
            lifetimes.isCertainlyPresent(value)
                && (includesAll || lifetimes.takeCall(value) != NO_CALL);
    return new StackNesting(
        lifetimes, lifetimes.valuesWhere(needsNesting), valueCalls.putByValue().length);
  }

  /**
   * Computes a deadline for each value that only a crashed pop can have taken. The value must be
   * gone before a later pop returns a deeper value or finds the stack empty.
   */
  @Override
  CrashedTakeMatcher matcher(ValueLifetimes lifetimes) {
    int[] deadlines = new int[valueCalls.putByValue().length];
    SuffixMinimum emptyPopReturns = new SuffixMinimum(lifetimes.endMoment());
    for (int pop : lifetimes.emptyTakes()) {
      emptyPopReturns.add(calls().invoked()[pop], calls().returned()[pop]);
    }
    SuffixMinimum deeperPopReturns = new SuffixMinimum(lifetimes.endMoment());
    int[] poppedValues =
        lifetimes.valuesWhere(value -> lifetimes.takeReturnedAt(value) != Calls.NEVER);
    int[] byPushReturn = Indices.sorted(poppedValues, lifetimes::putReturnedAt);
    int next = 0;
    for (int value : Indices.sorted(lifetimes.neverTaken(), lifetimes::putInvokedAt)) {
      while (next < byPushReturn.length
          && lifetimes.putReturnedAt(byPushReturn[next]) < lifetimes.putInvokedAt(value)) {
        int deeperValue = byPushReturn[next++];
        deeperPopReturns.add(
            lifetimes.takeInvokedAt(deeperValue), lifetimes.takeReturnedAt(deeperValue));
      }
      int pushEnded = lifetimes.putReturnedAt(value);
      deadlines[value] =
          Math.min(emptyPopReturns.minimumFrom(pushEnded), deeperPopReturns.minimumFrom(pushEnded));
    }
    return new CrashedTakeMatcher(lifetimes, calls(), crashedTakes, deadlines);
  }

  private int firstEmptyMomentSinceInvocation(StackNesting nesting, int pop) {
    return nesting.firstEmptyMoment(calls().invoked()[pop]);
  }

  private Contradiction neverEmptyContradiction(
      ValueLifetimes lifetimes, int pop, int[] blockingValues) {
    BitSet involvedCalls = lifetimes.callsOfValues(blockingValues);
    List<Operation> blockingOperations = calls().operations(involvedCalls);
    involvedCalls.set(pop);
    return new Contradiction(
        involvedCalls, new Certificate.NeverEmpty(calls().operation(pop), blockingOperations));
  }

  private Contradiction poppedFromBelow(ValueLifetimes lifetimes, int[] values) {
    List<Operation> pushes = new ArrayList<>();
    List<Operation> pops = new ArrayList<>();
    for (int value : values) {
      pushes.add(calls().operation(lifetimes.putCall(value)));
      if (lifetimes.takeCall(value) != NO_CALL) {
        pops.add(calls().operation(lifetimes.takeCall(value)));
      }
    }
    return new Contradiction(
        lifetimes.callsOfValues(values), new Certificate.PoppedFromBelow(pushes, pops));
  }

  /**
   * Tries to find an order in which the lifetimes of all values nest, as a stack requires.
   *
   * @param includeUnknownTakes as in {@link #nesting}
   */
  @Override
  OrderAttempt attemptOrder(ValueLifetimes lifetimes, boolean includeUnknownTakes) {
    StackNesting nesting = nesting(lifetimes, includeUnknownTakes);
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int pop : lifetimes.emptyTakes()) {
      int moment = firstEmptyMomentSinceInvocation(nesting, pop);
      int returned = calls().returned()[pop];
      if (moment >= returned) {
        return OrderAttempt.failed(
            nesting.minimalCover(calls().invoked()[pop], returned), returned);
      }
      order.addEmptyTake(pop, moment);
    }
    if (!nesting.tryNest()) {
      int[] values = nesting.unnestableValues();
      return OrderAttempt.failed(values, lifetimes.lastTakeReturn(values));
    }
    nesting.addTo(order);
    for (int value : lifetimes.valuesWhere(lifetimes::hasCompletedCall)) {
      if (!lifetimes.isCertainlyPresent(value)) {
        order.addPutAndTake(
            lifetimes.putCall(value), lifetimes.takeCall(value), lifetimes.earliestTake(value));
      }
    }
    return OrderAttempt.succeeded(order.order());
  }
}
