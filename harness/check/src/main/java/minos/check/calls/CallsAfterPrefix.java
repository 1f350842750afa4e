package minos.check.calls;

import java.util.List;
import java.util.function.IntFunction;

/**
 * The calls that follow an already checked prefix of an object's history.
 *
 * @param startStates the ids of the possible states after the prefix
 * @param stateById maps an id to the model's state
 * @param <S> the model's state
 */
public record CallsAfterPrefix<S>(
    Calls calls,
    StateTransitions transitions,
    List<Integer> startStates,
    IntFunction<S> stateById) {}
