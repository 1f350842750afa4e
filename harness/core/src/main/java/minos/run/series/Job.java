package minos.run.series;

/**
 * One run, as a {@link TestRunner} sees it. All methods but {@link #execute} are called on other
 * threads, and may be called before it.
 *
 * @param <R> its result
 * @param <E> the failure that ends the whole series
 */
public interface Job<R, E extends Exception> {
  R execute() throws E;

  /** Whether the store has not served any request yet. Until then, its CPU use is not typical. */
  default boolean isStarting() {
    return false;
  }

  /** Called before {@link #execute} if other real runs may start beside this one. */
  default void enter(Neighbourhood neighbourhood) {}

  /** Ends the load. What was recorded is still checked. */
  default void stop() {}

  /** Ends the run as soon as possible, since its result is not needed. */
  default void cancel() {
    stop();
  }

  /** Removes the cluster at once, because the program is about to end. */
  default void removeCluster() {}

  /** A job that performs this one as a part of more work, and that is stopped like it. */
  default <T, F extends Exception> Job<T, F> partOf(Job<T, F> work) {
    Job<R, E> run = this;
    return new Job<>() {
      @Override
      public T execute() throws F {
        return work.execute();
      }

      @Override
      public boolean isStarting() {
        return run.isStarting();
      }

      @Override
      public void enter(Neighbourhood neighbourhood) {
        run.enter(neighbourhood);
      }

      @Override
      public void stop() {
        run.stop();
      }

      @Override
      public void cancel() {
        run.cancel();
      }

      @Override
      public void removeCluster() {
        run.removeCluster();
      }
    };
  }
}
