package minos.run;

import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.fault.inject.Nemesis;
import minos.time.Attempt;
import minos.time.Time;

/** Time in which the calls of the nemesis take these seconds, one after the other. */
record SlowNemesisTime(Time time, Deque<Integer> seconds) implements Time {
  @Override
  public long nanos() {
    return time.nanos();
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    return time.after(delayNanos, task);
  }

  @Override
  public <T> void offload(Callable<T> work, Consumer<Attempt<T>> done) {
    boolean byNemesis =
        StackWalker.getInstance()
            .walk(
                frames -> frames.anyMatch(it -> it.getClassName().equals(Nemesis.class.getName())));
    Integer taken = byNemesis ? seconds.poll() : null;
    Timer unused =
        time.after(taken == null ? 0 : taken * 1_000_000_000L, () -> done.accept(Attempt.at(work)));
  }

  @Override
  public void runUntil(BooleanSupplier done) {
    time.runUntil(done);
  }
}
