package minos.run.loop;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import minos.cluster.Client.Completion;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.history.Op;
import minos.time.RealTime;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** Starts the operations of generators on free processes, one generator after the other. */
final class GeneratedOperationStarter implements OperationStarter {
  /**
   * The maximum number of operations to start in one task of the event loop, so that other tasks
   * get their turn.
   */
  private static final int BURST = 64;

  /** How soon the load goes on when the store answers again. */
  private static final long RESERVE_POLL_NANOS = 2_000_000;

  /**
   * The shortest real wait that is worth waking the loop; what is due meanwhile starts together.
   */
  private static final long TICK_NANOS = 1_000_000;

  private final LogicalProcesses processes;
  private final Time time;
  private final HistoryRecorder recorder;
  private final BiConsumer<Invocation, Completion> ended;
  private final ArrayDeque<Generator> todo = new ArrayDeque<>();
  private UnaryOperator<Invocation> replacement = UnaryOperator.identity();
  private Optional<AdaptiveRate> rate = Optional.empty();
  private Optional<Rereads> rereads = Optional.empty();
  private Optional<ClientReserve> reserve = Optional.empty();
  private LongConsumer onPause = nanos -> {};
  private Time.@Nullable Timer timer;
  private boolean pumping;

  /**
   * @param first the first generator
   */
  GeneratedOperationStarter(
      Generator first,
      LogicalProcesses processes,
      Time time,
      HistoryRecorder recorder,
      BiConsumer<Invocation, Completion> ended) {
    this.todo.add(first);
    this.processes = processes;
    this.time = time;
    this.recorder = recorder;
    this.ended = ended;
  }

  /** Starts what this returns for each generated operation. */
  GeneratedOperationStarter replacing(UnaryOperator<Invocation> other) {
    replacement = other;
    return this;
  }

  /** Starts operations no faster than this allows, and tells it how long they take. */
  GeneratedOperationStarter at(Optional<AdaptiveRate> adaptive) {
    rate = adaptive;
    return this;
  }

  /** Turns some reads to the objects that this suspects, and tells it all outcomes. */
  GeneratedOperationStarter with(Optional<Rereads> planned) {
    rereads = planned;
    return this;
  }

  /** Starts operations more slowly while most clients hang. */
  GeneratedOperationStarter keeping(ClientReserve clients) {
    reserve = Optional.of(clients);
    return this;
  }

  /** Reports each pause that a generator asks for, in nanoseconds. */
  void onPause(LongConsumer listener) {
    onPause = listener;
  }

  /** Starts operations whenever a process is free. */
  @Override
  public void start() {
    processes.onFree(this::pump);
    pump();
  }

  /** Adds a generator, which starts when all earlier ones have ended. */
  void add(Generator generator) {
    todo.add(generator);
    pump();
  }

  /** The generators that have not ended yet. */
  List<Generator> left() {
    return List.copyOf(todo);
  }

  @Override
  public Generator unused() {
    return Generators.sequence(todo.toArray(Generator[]::new));
  }

  @Override
  public void surge(int factor) {
    if (!todo.isEmpty()) {
      todo.addFirst(todo.remove().surge(factor));
      stopWaiting();
      pump();
    }
  }

  @Override
  public Generator stop() {
    Generator last =
        Generators.sequence(todo.stream().map(Generator::last).toArray(Generator[]::new));
    todo.clear();
    stopWaiting();
    return last;
  }

  private void stopWaiting() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  @Override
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
    return timer == null && !todo.isEmpty() && processes.nextFree() != null;
  }

  private void step() {
    Integer process = processes.nextFree();
    if (process == null) {
      return;
    }
    long now = recorder.nanos();
    if (rate.isPresent() && now < rate.get().dueNanos()) {
      wakeIn(rate.get().dueNanos() - now);
      return;
    }
    long due = reserve.map(it -> it.dueNanos(now)).orElse(now);
    if (now < due) {
      wakeIn(Math.min(due - now, RESERVE_POLL_NANOS));
      return;
    }
    switch (todo.remove().next(new Context(now, process))) {
      case Next.Invoke(Invocation generated, Generator rest) -> {
        todo.addFirst(rest);
        Invocation invocation =
            replacement.apply(rereads.map(it -> it.replace(generated)).orElse(generated));
        rate.ifPresent(it -> it.began(now));
        begin(invocation);
      }
      case Next.Wait(long until, Generator rest) -> {
        todo.addFirst(rest);
        onPause.accept(until - now);
        wakeIn(Math.max(time instanceof RealTime ? TICK_NANOS : 1, until - now));
      }
      case Next.Done done -> {}
    }
  }

  private void begin(Invocation invocation) {
    long now = recorder.nanos();
    processes.begin(invocation, completion -> end(invocation, completion, now));
  }

  private void end(Invocation invocation, Completion completion, long beganNanos) {
    // The process of this operation is free now.
    rereads
        .flatMap(it -> it.ended(invocation, completion.type(), beganNanos, recorder.nanos()))
        .filter(any -> !todo.isEmpty())
        .ifPresent(this::begin);
    if (completion.type() == Op.Type.OK) {
      rate.ifPresent(it -> it.latency().add(recorder.nanos() - beganNanos));
    }
    if (completion.type() == Op.Type.OK && !todo.isEmpty()) {
      for (Invocation next : todo.getFirst().after(invocation)) {
        if (processes.nextFree() != null) {
          processes.begin(next, said -> ended.accept(next, said));
        }
      }
    }
    ended.accept(invocation, completion);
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
