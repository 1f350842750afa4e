package minos.run.series;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import minos.run.StoreMemory;
import minos.time.Attempt;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs of a command: one run, {@code --runs}, a suite, a hunt, replays, or the
 * candidates of shrinking. It owns their threads, how many fit on the machine, the budget, and the
 * user's wish to stop.
 */
public final class TestRunner {
  private static final long TICK_NANOS = 500_000_000;

  /**
   * How long to wait past the budget for cancelled runs to remove their clusters. The removal then
   * continues in the background.
   */
  private static final long CLEANUP_NANOS = 2_000_000_000;

  private static final long NO_LIMIT = Long.MAX_VALUE / 2;

  private final Shared shared;
  private final long startNanos;
  private final long budgetNanos;

  /** What a runner has in common with those for {@linkplain #within parts of its work}. */
  private static final class Shared {
    final RealTime clock = new RealTime();
    final List<Job<?, ?>> active = new CopyOnWriteArrayList<>();
    final Map<String, StoreMemory> memories = new ConcurrentHashMap<>();
    final Neighbourhood neighbourhood = new Neighbourhood();
    final int threads;
    final RealTimeCapacity capacity;
    volatile boolean wantsNeighbours;
    volatile boolean isStopped;

    Shared(OptionalInt simulated, OptionalInt real) {
      threads = simulated.orElse(Runtime.getRuntime().availableProcessors());
      capacity = RealTimeCapacity.ofThisMachine(real);
    }
  }

  private record Ended<J, R>(J job, Attempt<R> result, long nanos) {}

  /** Takes results in the order of their tasks. */
  public interface Receiver<A, R, E extends Exception> {
    /**
     * Returns whether to go on. If not, the active runs are stopped, and still come here.
     *
     * @param nanos the real time that the run took
     */
    boolean accept(A task, R result, long nanos) throws E;
  }

  /** A runner without a budget, which uses the room that the machine has. */
  public TestRunner() {
    this(OptionalInt.empty(), OptionalInt.empty());
  }

  /** A runner without a budget, for this many runs at a time. */
  public TestRunner(int parallel) {
    this(OptionalInt.of(parallel), OptionalInt.of(parallel));
  }

  /** Takes the number of simulated and of real runs at a time; empty for as many as fit. */
  public TestRunner(OptionalInt simulated, OptionalInt real) {
    this(new Shared(simulated, real), NO_LIMIT);
  }

  private TestRunner(Shared shared, long budgetNanos) {
    this.shared = shared;
    this.startNanos = shared.clock.nanos();
    this.budgetNanos = budgetNanos;
  }

  /** The same runner, with a budget that begins now. At its end, active runs are cancelled. */
  public TestRunner within(Duration budget) {
    return new TestRunner(shared, budget.toNanos());
  }

  /**
   * Performs the runs of a source. If it or a run throws, the others are cancelled and awaited. An
   * interrupt acts like {@link #stop}.
   */
  public <J extends Job<R, E>, R, E extends Exception> void run(TestSource<J, R, E> source)
      throws E {
    List<J> active = new ArrayList<>();
    BlockingQueue<Ended<J, R>> ends = new LinkedBlockingQueue<>();
    try {
      startRuns(source, active, ends);
      while (!active.isEmpty() && nanosToEndOfBudget() > -CLEANUP_NANOS) {
        Ended<J, R> ended = await(active, ends);
        if (ended == null) {
          source.onWait(List.copyOf(active));
        } else {
          source.onEnd(ended.job(), TestRunner.<R, E>valueOf(ended.result()), ended.nanos());
        }
        startRuns(source, active, ends);
      }
    } finally {
      active.forEach(Job::cancel);
      while (!active.isEmpty() && nanosToEndOfBudget() > -CLEANUP_NANOS) {
        await(active, ends);
      }
    }
  }

  /** Performs a run for each task, as many at a time as fit. */
  public <A, R, E extends Exception> void runInOrder(
      Iterator<A> tasks,
      Footprint footprint,
      Function<A, Job<R, E>> jobs,
      Receiver<A, R, E> receiver)
      throws E {
    run(new OrderedSource<>(tasks, running -> hasRoom(footprint, running), jobs, receiver));
  }

  private <J extends Job<R, E>, R, E extends Exception> void startRuns(
      TestSource<J, R, E> source, List<J> active, BlockingQueue<Ended<J, R>> ends) throws E {
    while (!isOver()) {
      J job = source.next(List.copyOf(active)).orElse(null);
      if (job == null) {
        return;
      }
      if (shared.wantsNeighbours) {
        job.enter(shared.neighbourhood);
      }
      active.add(job);
      shared.active.add(job);
      if (shared.isStopped) {
        job.stop(); // the signal came while the source was choosing
      }
      Thread.ofPlatform().daemon().name("run").start(() -> ends.add(perform(job)));
    }
  }

  private <J extends Job<R, ?>, R> Ended<J, R> perform(J job) {
    long began = shared.clock.nanos();
    Attempt<R> result = Attempt.at(job::execute);
    shared.active.remove(job);
    return new Ended<>(job, result, shared.clock.nanos() - began);
  }

  private <J extends Job<R, ?>, R> @Nullable Ended<J, R> await(
      List<J> active, BlockingQueue<Ended<J, R>> ends) {
    long nanosLeft = nanosToEndOfBudget();
    if (nanosLeft <= 0) {
      active.forEach(Job::cancel);
    }
    try {
      long timeout = nanosLeft <= 0 ? TICK_NANOS : Math.min(nanosLeft, TICK_NANOS);
      Ended<J, R> ended = ends.poll(timeout, TimeUnit.NANOSECONDS);
      if (ended != null) {
        active.remove(ended.job());
      }
      return ended;
    } catch (InterruptedException e) {
      stop(); // the flag stays clear, since the stopped runs must still be awaited and stored
      return null;
    }
  }

  /** Throws what the run threw, so that a lack of memory, for example, is reported as such. */
  @SuppressWarnings("unchecked") // A job throws no other checked exception.
  private static <R, E extends Exception> R valueOf(Attempt<R> result) throws E {
    if (result instanceof Attempt.Failed<R>(Exception failure)) {
      if (failure instanceof IllegalStateException && failure.getCause() instanceof Error error) {
        throw error;
      }
      throw (E) failure;
    }
    return result.orThrow(RuntimeException.class);
  }

  /** Whether another run can start beside so many others. If so, the caller starts one. */
  public boolean hasRoom(Footprint next, int running) {
    if (next.isSimulated()) {
      return running < shared.threads;
    }
    long serving = shared.active.stream().filter(job -> !job.isStarting()).count();
    if (next.canShare()) {
      shared.wantsNeighbours = true;
    }
    boolean canShare = next.canShare() && shared.neighbourhood.admits(next.store());
    return shared.capacity.tryAdmit(next.store(), running, serving == running, canShare);
  }

  /** A sentence for each store whose servers were found to need the machine to themselves. */
  public List<String> whyAlone() {
    return shared.neighbourhood.whyAlone();
  }

  /** The number of simulated runs at a time. */
  public int threads() {
    return shared.threads;
  }

  /** What the runs of a store have tested and learned so far. */
  public StoreMemory memoryOf(String store) {
    return shared.memories.computeIfAbsent(store, any -> new StoreMemory());
  }

  /** The runs that are under way. Thread-safe. */
  public List<Job<?, ?>> activeRuns() {
    return List.copyOf(shared.active);
  }

  /** Starts no further run, and ends the load of the active ones. Thread-safe. */
  public void stop() {
    shared.isStopped = true;
    shared.active.forEach(Job::stop);
  }

  public boolean isStopped() {
    return shared.isStopped;
  }

  /** Whether no further run starts, because of {@link #stop} or the budget. Thread-safe. */
  public boolean isOver() {
    return remainingNanos() == 0;
  }

  public long budgetNanos() {
    return budgetNanos;
  }

  public long elapsedNanos() {
    return shared.clock.nanos() - startNanos;
  }

  /** The time that is left for runs; 0 once they were stopped. */
  public long remainingNanos() {
    return shared.isStopped ? 0 : Math.max(0, nanosToEndOfBudget());
  }

  private long nanosToEndOfBudget() {
    return budgetNanos - elapsedNanos();
  }
}
