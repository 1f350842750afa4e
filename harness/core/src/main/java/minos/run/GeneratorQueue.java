package minos.run;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import minos.cluster.Client.Completion;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.history.Op;
import minos.time.RealTime;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** Starts the operations of generators on free clients, one generator after the other. */
public final class GeneratorQueue {
  /**
   * The maximum number of operations to start in one task of the event loop, so that other tasks
   * get their turn.
   */
  private static final int BURST = 64;

  /**
   * The shortest real wait that is worth waking the loop; what is due meanwhile starts together.
   */
  private static final long TICK_NANOS = 1_000_000;

  private final ClientPool clients;
  private final Time time;
  private final LongSupplier clock;
  private final Consumer<Invocation> begin;
  private final ArrayDeque<Generator> todo = new ArrayDeque<>();
  private LongUnaryOperator delay = now -> 0;
  private LongConsumer onPause = nanos -> {};
  private Time.@Nullable Timer timer;
  private boolean pumping;

  /**
   * @param clock the one that the generators go by
   * @param begin starts an operation on the next free client
   */
  public GeneratorQueue(
      ClientPool clients, Time time, LongSupplier clock, Consumer<Invocation> begin) {
    this.clients = clients;
    this.time = time;
    this.clock = clock;
    this.begin = begin;
  }

  /** Sets a function from the time to how long the next operation has to wait, in nanoseconds. */
  public void delayBy(LongUnaryOperator nanos) {
    delay = nanos;
  }

  /** Reports each pause that a generator asks for, in nanoseconds. */
  public void onPause(LongConsumer listener) {
    onPause = listener;
  }

  /** Starts operations whenever a client is free. */
  public void start(Generator first) {
    clients.onFree(this::pump);
    add(first);
  }

  /** Adds a generator, which starts when all earlier ones have ended. */
  public void add(Generator generator) {
    todo.add(generator);
    pump();
  }

  /** The generators that have not ended yet. */
  public List<Generator> left() {
    return List.copyOf(todo);
  }

  public void surge(int factor) {
    if (!todo.isEmpty()) {
      todo.addFirst(todo.remove().surge(factor));
      stopWaiting();
      pump();
    }
  }

  /**
   * Starts what the generator wants {@linkplain Generator#after after} a success, if clients are
   * free.
   */
  public void followUp(
      Invocation invocation, Completion completion, BiConsumer<Invocation, Completion> ended) {
    if (completion.type() == Op.Type.OK && !todo.isEmpty()) {
      for (Invocation next : todo.getFirst().after(invocation)) {
        if (clients.nextFree() != null) {
          clients.begin(next, answer -> ended.accept(next, answer));
        }
      }
    }
  }

  public void clear() {
    todo.clear();
    stopWaiting();
  }

  private void stopWaiting() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  public boolean isEmpty() {
    return todo.isEmpty();
  }

  private void pump() {
    // A client that completes at once calls this again from the loop below, which continues anyway.
    if (pumping) {
      return;
    }
    pumping = true;
    try {
      for (int left = BURST; left > 0 && canStep(); left--) {
        step();
      }
    } finally {
      pumping = false;
    }
    if (canStep()) {
      wakeIn(0);
    }
  }

  private boolean canStep() {
    return timer == null && !todo.isEmpty() && clients.nextFree() != null;
  }

  private void step() {
    Integer process = clients.nextFree();
    if (process == null) {
      return;
    }
    long now = clock.getAsLong();
    long wait = delay.applyAsLong(now);
    if (wait > 0) {
      wakeIn(wait);
      return;
    }
    switch (todo.remove().next(new Context(now, process))) {
      case Next.Invoke(Invocation generated, Generator rest) -> {
        todo.addFirst(rest);
        begin.accept(generated);
      }
      case Next.Wait(long until, Generator rest) -> {
        todo.addFirst(rest);
        onPause.accept(until - now);
        wakeIn(Math.max(time instanceof RealTime ? TICK_NANOS : 1, until - now));
      }
      case Next.Done done -> {}
    }
  }

  private void wakeIn(long nanos) {
    timer =
        time.after(
            nanos,
            () -> {
              timer = null;
              pump();
            });
  }
}
