package minos.check.calls;

import java.util.List;
import java.util.function.IntFunction;

/**
 * The later calls on an object, beginning in the state that the earlier calls have left.
 *
 * @param startStates the numbers of the possible start states
 * @param states the model's state for each number
 * @param <S> the model's state
 */
public record CallsAfterPrefix<S>(
    Calls calls, StateTransitions transitions, List<Integer> startStates, IntFunction<S> states) {}
