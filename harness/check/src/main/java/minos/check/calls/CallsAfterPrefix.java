package minos.check.calls;

import java.util.List;
import java.util.function.IntFunction;

/**
 * The later calls on an object, beginning in the state that the earlier ones have left.
 *
 * @param starts numbers of the states that it may begin in
 * @param states the model's state for each number
 * @param <S> the model's state
 */
public record CallsAfterPrefix<S>(
    Calls calls, StateTransitions steps, List<Integer> starts, IntFunction<S> states) {}
