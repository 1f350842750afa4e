package minos.systems.cs3700;

import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.time.Attempt;
import minos.time.Time;

/** Runs ten times as fast as another clock, for a test that waits until a long limit has passed. */
record HurriedTime(Time time) implements Time {
  private static final int SPEED = 10;

  @Override
  public long nanos() {
    return time.nanos() * SPEED;
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    return time.after(delayNanos / SPEED, task);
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
