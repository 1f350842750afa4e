package minos.time;

import java.util.concurrent.Callable;

/** The result of work that may fail. */
public sealed interface Attempt<T> {
  record Succeeded<T>(T value) implements Attempt<T> {}

  record Failed<T>(Exception cause) implements Attempt<T> {}

  /**
   * Runs the work and returns its value or exception. Also catches {@link Error}, or the event loop
   * would wait forever for the result.
   */
  static <T> Attempt<T> at(Callable<T> work) {
    try {
      return new Succeeded<>(work.call());
    } catch (Exception e) {
      return new Failed<>(e);
    } catch (Error e) {
      return new Failed<>(new IllegalStateException("work failed with " + e, e));
    }
  }

  /**
   * Returns the value, or throws the exception. A checked exception is wrapped unless it is of the
   * expected class.
   */
  default <E extends Exception> T orThrow(Class<E> expected) throws E {
    return switch (this) {
      case Succeeded<T>(T value) -> value;
      case Failed<T>(Exception cause) when expected.isInstance(cause) -> throw expected.cast(cause);
      case Failed<T>(Exception cause) ->
          throw cause instanceof RuntimeException bug ? bug : new IllegalStateException(cause);
    };
  }
}
