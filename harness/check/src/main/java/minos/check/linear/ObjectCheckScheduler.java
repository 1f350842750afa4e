package minos.check.linear;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.calls.CallsByObject;
import minos.check.search.ParallelLoop;
import minos.check.search.SearchBudget;
import minos.history.Columns;
import minos.history.Indices;
import minos.model.Models;
import org.jspecify.annotations.Nullable;

/**
 * Checks all objects of a history in parallel, within one time limit. Each object first gets a
 * fixed share of the memory, regardless of the thread count. Objects that need more are retried one
 * at a time with all the memory.
 */
final class ObjectCheckScheduler {
  private static final int MEMORY_SHARES = 8;

  /** This many operations have 40,320 orders. */
  private static final int MANY_CONCURRENT = 8;

  /**
   * Searches may use only {@code heap / HEAP_DIVISOR}, since a growing hash table briefly needs
   * three times its size, and the history needs memory too.
   */
  private static final int HEAP_DIVISOR = 4;

  private final Columns columns;
  private final CallsByObject callsByObject;
  private final Budget budget;
  private final int threads;
  private final Linearizability checker;
  private final long startNanos;
  private final long memoryBytes;
  private final AtomicReferenceArray<@Nullable Verdict> verdicts;
  private final boolean[] needsRetry;
  private final Map<Integer, SearchBudget> searches = new ConcurrentHashMap<>();
  private volatile boolean isModelStillBusy;

  ObjectCheckScheduler(
      CallsByObject callsByObject, Budget budget, int threads, Linearizability checker) {
    this.columns = callsByObject.columns();
    this.callsByObject = callsByObject;
    this.budget = budget;
    this.threads = threads;
    this.checker = checker;
    startNanos = budget.nanoClock().getAsLong();
    long heap = Runtime.getRuntime().maxMemory();
    memoryBytes = Math.min(budget.limits().memoryBytes(), heap / HEAP_DIVISOR);
    int objectCount = columns.keys();
    verdicts = new AtomicReferenceArray<>(objectCount);
    needsRetry = new boolean[objectCount];
  }

  /** Returns a verdict for each object. */
  List<Verdict> check() {
    if (Models.isBuiltIn(callsByObject.model())) {
      checkAll();
    } else {
      // A step of a user's model may never return.
      boolean hasFinished = TimeLimitedTask.run(this::checkAll, () -> remainingNanos() == 0);
      isModelStillBusy = !hasFinished;
    }
    return IntStream.range(0, verdicts.length())
        .mapToObj(object ->
            Objects.requireNonNullElseGet(verdicts.get(object), () -> timeoutVerdict(object)))
        .toList();
  }

  /** Whether the time limit expired while the model was still executing a step. */
  boolean isModelStillBusy() {
    return isModelStillBusy;
  }

  /** The greatest number of operations on an object that may have been in progress at once. */
  private int concurrency(int object) {
    Queue<Integer> ends = new java.util.PriorityQueue<>();
    int most = 0;
    for (int operation :
        callsByObject.operations(object).filter(it -> !columns.isFailed(it)).toArray()) {
      while (!ends.isEmpty() && ends.element() < columns.invoked(operation)) {
        ends.remove();
      }
      ends.add(columns.isOk(operation) ? columns.completed(operation) : Integer.MAX_VALUE);
      most = Math.max(most, ends.size());
    }
    return most;
  }

  /** Adds the likely cause to the verdict of a search with a user's model that reached a limit. */
  private Verdict withCause(Verdict verdict, int object) {
    int concurrency = Models.isBuiltIn(callsByObject.model()) ? 0 : concurrency(object);
    return concurrency < MANY_CONCURRENT
        ? verdict
        : Verdict.unknown(
            verdict.checker(),
            String.join(" ", verdict.reasons())
                + " %d concurrent operations have too many orders for the search; use fewer clients on each key, or a built-in model."
                    .formatted(concurrency));
  }

  private Verdict timeoutVerdict(int object) {
    SearchBudget search = searches.get(object);
    if (search != null && search.wasAdvancing()) {
      return withCause(
          Verdict.unknown(
              verdictName(object),
              "The check ran out of time (%s s); raise --check-budget."
                  .formatted(budget.time().toMillis() / 1000.0)),
          object);
    }
    return Verdict.unknown(
        verdictName(object),
        "The check ran out of time (%s s) in a step of the model; make its steps faster, or raise --check-budget."
            .formatted(budget.time().toMillis() / 1000.0));
  }

  private String verdictName(int object) {
    Object key = columns.keyAt(object);
    return key == null ? checker.name() : checker.name() + " key " + key;
  }

  /**
   * Checks the shortest histories first. Each object gets a share of the remaining time, so that a
   * hard object cannot starve the rest. Objects that exceed their share are retried with the time
   * left.
   */
  private void checkAll() {
    int objectCount = columns.keys();
    if (objectCount == 1) {
      check(/* object= */ 0, remainingNanos(), memoryBytes);
      return;
    }
    int[] objectsBySize = Indices.sorted(objectCount, callsByObject::eventCount);

    ParallelLoop.forEachIndex(
        objectsBySize.length,
        Math.min(threads, objectsBySize.length),
        at -> {
          int remainingObjectsPerThread = Math.ceilDiv(objectsBySize.length - at, threads);
          long fairShareNanos = remainingNanos() / remainingObjectsPerThread;
          // Half of the share stays in reserve for retries.
          check(objectsBySize[at], fairShareNanos / 2, memoryBytes / MEMORY_SHARES);
        });
    int[] retries = Arrays.stream(objectsBySize).filter(object -> needsRetry[object]).toArray();
    for (int at = 0; at < retries.length; at++) {
      check(retries[at], remainingNanos() / (retries.length - at), memoryBytes);
    }
  }

  private long remainingNanos() {
    return Math.max(0, budget.time().toNanos() - (budget.nanoClock().getAsLong() - startNanos));
  }

  private void check(int object, long timeLimitNanos, long memoryLimitBytes) {
    if (isModelStillBusy) {
      return;
    }
    String name = verdictName(object);
    SearchBudget searchBudget = new SearchBudget(timeLimitNanos, budget, memoryLimitBytes);
    searches.put(object, searchBudget);
    try {
      Verdict verdict = new ObjectCheck(name, callsByObject, object, searchBudget, checker).check();

      needsRetry[object] =
          verdict.validity() == Validity.UNKNOWN
              && (searchBudget.timeIsUp() || searchBudget.isOutOfMemory());
      verdicts.set(object, needsRetry[object] ? withCause(verdict, object) : verdict);
      searches.remove(object);
    } catch (OutOfMemoryError e) {
      verdicts.set(
          object,
          Verdict.unknown(
              name,
              "Not checked: the Java heap is too small; raise it, for example with"
                  + " JAVA_TOOL_OPTIONS=-Xmx8g."));
    }
  }

  /** Runs a check on its own thread, so that a slow or stuck user model cannot block the caller. */
  private static final class TimeLimitedTask {
    /**
     * How often the time limit is checked. After the limit, the task gets one more interval to
     * report its progress.
     */
    private static final long POLL_MILLIS = 100;

    private TimeLimitedTask() {}

    /** Returns whether the task finished in time. A late task is interrupted and abandoned. */
    static boolean run(Runnable work, BooleanSupplier timeIsUp) {
      FutureTask<Boolean> task = new FutureTask<>(work, /* result= */ true);
      Thread.ofPlatform().daemon().name("check with a model of the user").start(task);
      try {
        while (!timeIsUp.getAsBoolean()) {
          if (finishesWithinPollInterval(task)) {
            return true;
          }
        }
        return finishesWithinPollInterval(task);
      } finally {
        task.cancel(/* mayInterruptIfRunning= */ true);
      }
    }

    private static boolean finishesWithinPollInterval(FutureTask<Boolean> task) {
      try {
        return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        return false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while checking", e);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof RuntimeException thrown
            ? thrown
            : new IllegalStateException(e.getCause());
      }
    }
  }
}
