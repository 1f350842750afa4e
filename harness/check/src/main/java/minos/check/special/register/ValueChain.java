package minos.check.special.register;

/**
 * A sequence of register values, each replaced by the next one in a compare-and-set.
 *
 * @param head the first value
 * @param tail the last value
 * @param first the call with the first return; {@link
 *     minos.check.special.SpecializedAlgorithm#NO_CALL} if the chain begins with the initial value
 * @param last the call that was invoked last; {@link
 *     minos.check.special.SpecializedAlgorithm#NO_CALL} if there is none
 */
record ValueChain(int head, int tail, int first, int last) {}
