package minos.generate;

import java.util.List;
import java.util.Map;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * A pure source of operations: called again with the same context, it returns the same result. The
 * result includes the generator to use next.
 */
public interface Generator {

  /** Returns the next operation, or a time to wait for. */
  Next next(Context context);

  /**
   * The extra final reads to perform if the load stops at this point, such as for an interrupted
   * transaction; usually none.
   */
  default Generator last() {
    return Generators.nothing();
  }

  /**
   * The follow-up operations that idle processes start once the given operation has succeeded;
   * usually none. They bypass the rate limit.
   */
  default List<Invocation> after(Invocation succeeded) {
    return List.of();
  }

  /**
   * Returns the generator for a surge: a period around a fault, with a higher rate on fewer
   * objects. By default, returns this generator.
   *
   * @param factor the rate multiplier; 1 ends the surge
   */
  default Generator surge(int factor) {
    return this;
  }

  /**
   * The run state that a generator may depend on.
   *
   * @param nanos time since the run began
   * @param process the idle process that needs an operation; {@link minos.history.Op#NEMESIS} for
   *     the nemesis
   */
  record Context(long nanos, int process) {}

  /** An operation to start; {@code f} is its function, such as {@code read}. */
  record Invocation(
      String f, @Nullable Object key, @Nullable Object value, Map<String, Object> extra) {
    public Invocation(String f, @Nullable Object key, @Nullable Object value) {
      this(f, key, value, Map.of());
    }

    /** Converts this invocation to a history entry. */
    public Op op(long index, long nanos, int process) {
      return new Op(index, nanos, process, Op.Type.INVOKE, f, key, value, extra);
    }
  }

  /** The result of {@link #next}. */
  sealed interface Next {
    /** Starts this operation now; {@code rest} is the generator after it. */
    record Invoke(Invocation invocation, Generator rest) implements Next {}

    /** Starts nothing until this time; then {@code rest} is asked again. */
    record Wait(long untilNanos, Generator rest) implements Next {}

    /** Ends the generator. */
    record Done() implements Next {}
  }
}
