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
 * Checks stacks onto which no value is pushed twice, in near-linear time.
 *
 * <p>A value is certainly in the stack from the return of its push to the invocation of its pop. If
 * the pop was invoked before the push returned, both may have happened at the same moment; then the
 * value blocks no other one and can be left out. For the other values:
 *
 * <ol>
 *   <li>If no value was certainly in the stack at some moment, then the stack may have been empty
 *       then, in addition to all other such moments. Proof: take any order that explains the calls,
 *       and the values that are in the stack at that moment. Each of them can be popped by then, or
 *       else pushed only then. Pop the former, from the top, and push the latter, from the bottom:
 *       every value is in the stack for a part of the time that it was there before, so a call that
 *       found its value on top still does. So the values before and after such a moment can be
 *       checked separately.
 *   <li>Otherwise the stack was never empty from the first of these returns to the last of these
 *       invocations, so one value was at the bottom all that time. Its push began before the
 *       former, and its pop returned after the latter. Any value that meets these two conditions
 *       can be chosen: below all others it blocks none. So it can be removed, and the others can be
 *       checked without it. If there is no such value, the calls contradict each other.
 * </ol>
 *
 * <p>{@link StackNesting} removes one value after the other in this way, from the earliest moment
 * on. Only pushes that were open at that moment can belong to the value at the bottom, which are at
 * most as many as there are clients.
 *
 * <p>A push of unknown outcome happened if its value was popped; otherwise it is left out. A pop of
 * unknown outcome may have taken a value that no other pop returned: one that lay above another
 * value had to be gone when that was popped. {@link UnknownTakeMatcher} decides which pop took
 * which value, and then all is as above. That finds most orders, but not all, so calls for which it
 * finds neither an order nor a contradiction are left to the search.
 */
public final class StackAlgorithm extends PutAndTakeAlgorithm {

  private StackAlgorithm(DistinctValueCalls valueCalls) {
    super(valueCalls);
  }

  /**
   * Creates the algorithm; empty if some value is pushed twice, if some call does not belong to a
   * stack, or if pops of unknown outcome leave the result open.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "push", "pop")
        .map(StackAlgorithm::new)
        .filter(PutAndTakeAlgorithm::isConclusive)
        .map(algorithm -> algorithm);
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, last).addLaterTakes();
    if (lifetimes.contradiction().isPresent()) {
      return lifetimes.contradiction();
    }
    StackNesting nesting = nesting(lifetimes, false);
    for (int pop : lifetimes.emptyTakes()) {
      if (emptyAt(nesting, pop) >= calls().returned()[pop]) {
        int[] inside = nesting.covering(calls().invoked()[pop], calls().returned()[pop]);
        return Optional.of(neverEmptyContradiction(lifetimes, pop, inside));
      }
    }
    if (!nesting.nest()) {
      return Optional.of(poppedFromBelow(lifetimes, nesting.contradiction()));
    }
    return unknownTakes.length == 0 ? Optional.empty() : matcher(lifetimes).shortage();
  }

  /**
   * @param withUnknown whether to include values that no call is known to have popped, although a
   *     pop of unknown outcome may have taken them
   */
  private StackNesting nesting(ValueLifetimes lifetimes, boolean withUnknown) {
    boolean includesAll = withUnknown || unknownTakes.length == 0;
    IntPredicate isNested =
        value ->
            lifetimes.isCertainlyInside(value) && (includesAll || lifetimes.take(value) != NO_CALL);
    return new StackNesting(lifetimes, lifetimes.values(isNested), valueCalls.put().length);
  }

  /**
   * Finds out by when each value must have been popped: before the return of any pop that began
   * after the value was pushed, and that returned a value below it or found the stack empty.
   */
  @Override
  UnknownTakeMatcher matcher(ValueLifetimes lifetimes) {
    int[] deadlines = new int[valueCalls.put().length];
    SuffixMinimum emptied = new SuffixMinimum(lifetimes.end());
    for (int pop : lifetimes.emptyTakes()) {
      emptied.add(calls().invoked()[pop], calls().returned()[pop]);
    }
    SuffixMinimum popped = new SuffixMinimum(lifetimes.end());
    int[] below = lifetimes.values(value -> lifetimes.takeEnded(value) != Calls.NEVER);
    int[] byPush = Indices.sorted(below, lifetimes::putEnded);
    int next = 0;
    for (int value : Indices.sorted(lifetimes.neverTaken(), lifetimes::putBegan)) {
      for (;
          next < byPush.length && lifetimes.putEnded(byPush[next]) < lifetimes.putBegan(value);
          next++) {
        popped.add(lifetimes.takeBegan(byPush[next]), lifetimes.takeEnded(byPush[next]));
      }
      int pushed = lifetimes.putEnded(value);
      deadlines[value] = Math.min(emptied.minimumFrom(pushed), popped.minimumFrom(pushed));
    }
    return new UnknownTakeMatcher(lifetimes, calls(), unknownTakes, deadlines);
  }

  private int emptyAt(StackNesting nesting, int pop) {
    return nesting.firstEmpty(calls().invoked()[pop]);
  }

  private Contradiction neverEmptyContradiction(ValueLifetimes lifetimes, int pop, int[] inside) {
    BitSet core = lifetimes.calls(inside);
    List<Operation> others = calls().operations(core);
    core.set(pop);
    return new Contradiction(core, new Certificate.NeverEmpty(calls().operation(pop), others));
  }

  private Contradiction poppedFromBelow(ValueLifetimes lifetimes, int[] values) {
    List<Operation> pushes = new ArrayList<>();
    List<Operation> pops = new ArrayList<>();
    for (int value : values) {
      pushes.add(calls().operation(lifetimes.put(value)));
      if (lifetimes.take(value) != NO_CALL) {
        pops.add(calls().operation(lifetimes.take(value)));
      }
    }
    return new Contradiction(
        lifetimes.calls(values), new Certificate.PoppedFromBelow(pushes, pops));
  }

  /**
   * Tries to nest all values.
   *
   * @param withUnknown as in {@link #nesting}
   */
  @Override
  OrderAttempt attempt(ValueLifetimes lifetimes, boolean withUnknown) {
    StackNesting nesting = nesting(lifetimes, withUnknown);
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int pop : lifetimes.emptyTakes()) {
      int moment = emptyAt(nesting, pop);
      int returned = calls().returned()[pop];
      if (moment >= returned) {
        return OrderAttempt.failed(nesting.covering(calls().invoked()[pop], returned), returned);
      }
      order.addEmptyTake(pop, moment);
    }
    if (!nesting.nest()) {
      int[] values = nesting.contradiction();
      return OrderAttempt.failed(values, lifetimes.lastTaken(values));
    }
    nesting.addTo(order);
    for (int value : lifetimes.values(lifetimes::isCertain)) {
      if (!lifetimes.isCertainlyInside(value)) {
        order.addPutAndTake(
            lifetimes.put(value), lifetimes.take(value), lifetimes.earliestTake(value));
      }
    }
    return new OrderAttempt(Optional.of(order.order()), new int[0], 0);
  }
}
