package minos.model;

import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import minos.history.JavaValue;

/**
 * The sequential specification of an object: how the object behaves if calls come one after the
 * other.
 *
 * @param <S> state: immutable, with value equality
 */
public interface Model<S> {
  /**
   * Creates a model from two functions.
   *
   * @param initial see {@link #initial}
   * @param step see {@link #step}; it must not change the state, and may run on several threads
   */
  static <S> Model<S> of(String name, Supplier<S> initial, BiFunction<S, Call, Optional<S>> step) {
    return new Model<>() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public S initial() {
        return initial.get();
      }

      @Override
      public Optional<S> step(S state, Call call) {
        return step.apply(state, call);
      }
    };
  }

  /**
   * Creates a nondeterministic model. Its step function returns the possible states, or why the
   * call is illegal.
   */
  static <S> Model<Set<S>> ofNext(
      String name, Supplier<S> initial, BiFunction<S, Call, Next<S>> step) {
    return new NondeterministicModel<S>() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public Set<S> initial() {
        return Set.of(initial.get());
      }

      @Override
      public Next<S> next(S state, Call call) {
        return step.apply(state, call);
      }
    };
  }

  /** The name for options and reports, such as {@code cas-register}. */
  String name();

  S initial();

  /**
   * Returns the state after the call, or empty if the call and its result are illegal in this
   * state.
   *
   * @param call a successful call with its result; or a call of unknown outcome, which may have any
   *     result
   * @throws IllegalArgumentException if the model has no such operation, or the call's argument or
   *     result is malformed
   */
  Optional<S> step(S state, Call call);

  /**
   * Returns why {@link #step} rejects the call; the explanation of a violation quotes this reason.
   */
  default Optional<String> whyImpossible(S state, Call call) {
    return Optional.empty();
  }

  /**
   * Whether a step depends on the calling process, as for a lock with an owner. If so, each
   * argument is wrapped in a {@link Call.ByProcess}. This slows the search, since equal calls are
   * no longer interchangeable.
   */
  default boolean needsProcess() {
    return false;
  }

  /** Formats the state briefly, such as {@code 3}, {@code nil} or {@code [1, 2]}. */
  default String describe(S state) {
    return JavaValue.describe(state);
  }

  /**
   * For a register, returns the values that the call expects and writes; must agree with {@link
   * #step}. Empty for other kinds of calls, such as append.
   *
   * @throws IllegalArgumentException in the same cases as {@link #step}
   */
  default Optional<Access> access(Call call) {
    return Optional.empty();
  }

  /**
   * Whether the call never changes any state. False for a write, even of the current value.
   * Returning false is always safe, but slower.
   */
  default boolean onlyReads(Call call) {
    Optional<Boolean> writes = access(call).map(Access::leaves);
    return writes.isPresent() && !writes.get();
  }
}
