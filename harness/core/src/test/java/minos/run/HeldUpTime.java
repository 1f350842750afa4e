package minos.run;

import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.time.Attempt;
import minos.time.Time;

/** Time in which no task of a run comes between 1 s and 1.5 s. */
record HeldUpTime(Time time) implements Time {
  private static final long FROM = 1_000_000_000;
  private static final long UNTIL = 1_500_000_000;

  @Override
  public long nanos() {
    return time.nanos();
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    long due = nanos() + delayNanos;
    return time.after(due >= FROM && due < UNTIL ? UNTIL - nanos() : delayNanos, task);
  }

  @Override
  public <T> void offload(Callable<T> work, Consumer<Attempt<T>> done) {
    time.offload(work, done);
  }

  @Override
  public void runUntil(BooleanSupplier done) {
    time.runUntil(done);
  }
}
