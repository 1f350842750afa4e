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
  private static final int STEPS_PER_TASK_MAX = 64;

  /**
   * The shortest real-time wait that is worth waking the loop for; operations that become due
   * within it start together.
   */
  private static final long TICK_NANOS = 1_000_000;

  private final ClientPool clients;
  private final Time time;
  private final LongSupplier clock;
  private final Consumer<Invocation> startOperation;
  private final ArrayDeque<Generator> generators = new ArrayDeque<>();
  private LongUnaryOperator delay = now -> 0;
  private LongConsumer onPause = nanos -> {};
  private Time.@Nullable Timer timer;
  private boolean pumping;

  /**
   * Creates an empty queue.
   *
   * @param clock the time that the generators see
   * @param startOperation starts an operation on the next free client
   */
  public GeneratorQueue(
      ClientPool clients, Time time, LongSupplier clock, Consumer<Invocation> startOperation) {
    this.clients = clients;
    this.time = time;
    this.clock = clock;
    this.startOperation = startOperation;
  }

  /**
   * Sets a function that maps the current time to the delay before the next operation, in
   * nanoseconds.
   */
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
    generators.add(generator);
    pump();
  }

  /** The generators that have not ended yet. */
  public List<Generator> remaining() {
    return List.copyOf(generators);
  }

  public void surge(int factor) {
    if (!generators.isEmpty()) {
      generators.addFirst(generators.remove().surge(factor));
      stopWaiting();
      pump();
    }
  }

  /**
   * Starts the generator's {@linkplain Generator#after follow-up operations} after a success, if
   * clients are free.
   */
  public void followUp(
      Invocation invocation,
      Completion completion,
      BiConsumer<Invocation, Completion> onCompletion) {
    if (completion.type() == Op.Type.OK && !generators.isEmpty()) {
      for (Invocation next : generators.getFirst().after(invocation)) {
        if (clients.nextFree() != null) {
          clients.begin(next, answer -> onCompletion.accept(next, answer));
        }
      }
    }
  }

  public void clear() {
    generators.clear();
    stopWaiting();
  }

  private void stopWaiting() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  public boolean isEmpty() {
    return generators.isEmpty();
  }

  private void pump() {
    // A client that completes at once calls this again from the loop below, which continues anyway.
    if (pumping) {
      return;
    }
    pumping = true;
    try {
      for (int left = STEPS_PER_TASK_MAX; left > 0 && canStep(); left--) {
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
    return timer == null && !generators.isEmpty() && clients.nextFree() != null;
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
    switch (generators.remove().next(new Context(now, process))) {
      case Next.Invoke(Invocation generated, Generator rest) -> {
        generators.addFirst(rest);
        startOperation.accept(generated);
      }
      case Next.Wait(long until, Generator rest) -> {
        generators.addFirst(rest);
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
