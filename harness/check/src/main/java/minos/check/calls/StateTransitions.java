package minos.check.calls;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import minos.check.calls.CallsByObject.CallsAfterPrefix;
import minos.model.Call;
import minos.model.MismatchCalls;
import minos.model.Model;
import minos.model.OneValue;

/**
 * A model's state transitions over integer ids, so that searches need no Java objects. A
 * <em>kind</em> identifies calls that the model cannot tell apart.
 */
public sealed interface StateTransitions permits RegisterTransitions, MemoizedTransitions {
  int ILLEGAL = -1;

  int initial();

  /**
   * Returns the state after a call; {@link #ILLEGAL} if the call is impossible in the given state.
   */
  int step(int state, int kind);

  boolean onlyReads(int kind);

  /**
   * Whether similar calls have often left the state unchanged. Use only as a heuristic, since the
   * answer may change during a search.
   */
  default boolean isLikelyRead(int kind) {
    return onlyReads(kind);
  }

  /**
   * Whether this kind is a blind write: legal in every state, and always producing the same state.
   * The answer does not depend on other calls.
   */
  boolean isBlindWrite(int kind);

  /** Whether the result of a completed call of this kind depends on the state. */
  boolean observesState(int kind);

  String describe(int state);

  /** Describes the object states behind a state id. A nondeterministic model may have several. */
  default Stream<String> describeAlternatives(int state) {
    return Stream.of(describe(state));
  }

  /** Whether the model is user-defined, so that only its step function is known. */
  default boolean isCustomModel() {
    return false;
  }

  /**
   * Requests the transitions of {@code kinds(0)} to {@code kinds(count - 1)} in advance, for a
   * model that is faster in batches; negative kinds are skipped.
   */
  default void prefetch(int state, int count, IntUnaryOperator kinds) {}

  /** The model's own reason for an {@link #ILLEGAL} step. */
  default Optional<String> whyImpossible(int state, int kind) {
    return Optional.empty();
  }

  /** Whether some state id represents several states; {@link #describe} shows only one. */
  boolean mergesStates();

  /** The estimated memory of all states so far. */
  long estimatedBytes();

  /**
   * Frees all states except the given ones and the initial one; callers must not use the freed ids
   * again.
   */
  default void retainOnly(BitSet states) {}

  static <S> StateTransitions of(Model<S> model, List<Call> kinds) {
    return areRegisterCalls(model, kinds)
        ? new ValueNumbering<>(model, kinds, List.of(model.initial())).transitions()
        : new MemoizedTransitions<>(model, kinds, new ObservedStrings(model, kinds));
  }

  /**
   * Builds transitions that start from the given states instead of the initial state.
   *
   * @param starts the possible start states
   */
  static <S> CallsAfterPrefix<S> afterPrefix(
      Model<S> model, List<Call> kinds, Calls calls, List<S> starts) {
    if (areRegisterCalls(model, kinds)) {
      ValueNumbering<S> values = new ValueNumbering<>(model, kinds, starts);
      if (model instanceof OneValue || values.valuesDetermineStates()) {
        return values.afterPrefix(calls);
      }
    }
    // Normally, all string states that are not a prefix of any observed string share one id. But
    // future calls may observe any string, so turn that merging off by passing no calls.
    ObservedStrings withoutMerging = new ObservedStrings(model, List.of());
    MemoizedTransitions<S> transitions = new MemoizedTransitions<>(model, kinds, withoutMerging);
    List<Integer> startIds = starts.stream().map(transitions::intern).toList();
    return new CallsAfterPrefix<>(calls, transitions, startIds, transitions::state);
  }

  private static <S> boolean areRegisterCalls(Model<S> model, List<Call> kinds) {
    return !kinds.isEmpty()
        && kinds.stream()
            .allMatch(kind ->
                model.access(kind).isPresent()
                    || (model instanceof OneValue && MismatchCalls.is(kind)));
  }
}
