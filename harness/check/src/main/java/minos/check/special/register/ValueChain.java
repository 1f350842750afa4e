package minos.check.special.register;

/**
 * A sequence of register values, each replaced by the next one in a compare-and-set. Its calls are
 * those that write or read these values.
 *
 * @param firstValue the first value
 * @param lastValue the last value
 * @param firstReturnedCall the call that returned first; {@code NO_CALL} if the chain begins with
 *     the initial value
 * @param lastInvokedCall the call that was invoked last; {@code NO_CALL} if there is none
 * @param firstReturn the position of the first return among the events, or {@link #BEFORE_ALL}
 * @param lastInvocation the position of the last invocation, or {@link #BEFORE_ALL}
 */
record ValueChain(
    int firstValue,
    int lastValue,
    int firstReturnedCall,
    int lastInvokedCall,
    int firstReturn,
    int lastInvocation) {
  static final int BEFORE_ALL = -1;
}
