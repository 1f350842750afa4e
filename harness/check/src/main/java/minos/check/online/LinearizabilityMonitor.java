package minos.check.online;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.linear.Linearizability;
import minos.check.online.ObjectMonitor.MonitorLimits;
import minos.history.Op;
import minos.model.ExternalModel;
import minos.model.Model;

/**
 * Checks linearizability while a history is being recorded. The verdict either matches {@link
 * minos.check.linear.Linearizability} or is unknown.
 *
 * <p>The history need not fit in memory. The monitor keeps only unchecked events, each object's
 * possible states, and indeterminate operations that may still take effect. A grow-only set or list
 * takes a few bytes per element. Under memory pressure, the least recently used objects are
 * evicted.
 *
 * <p>Deterministic: the budget counts search configurations, not time.
 */
public final class LinearizabilityMonitor {
  private static final String NAME = "linearizable";
  private static final long CONFIGURATIONS_PER_CLOCK_READ = 1000;
  private static final long CHECK_INTERVAL_NANOS = 250_000_000;

  /** The fewest buffered events for which a specialized algorithm, as for queues, pays off. */
  private static final int BATCH_EVENTS_MIN = 256;

  /**
   * Searches may use only {@code heap / HEAP_DIVISOR}, since a hash table needs extra memory of
   * twice its size while it grows.
   */
  private static final int HEAP_DIVISOR = 8;

  /**
   * Checked operations are discarded, but their <em>effects</em>, such as the elements added to a
   * set, are kept. All effects together may use this multiple of the memory for searches.
   */
  private static final int EFFECT_MEMORY_FACTOR = 2;

  private final Model<?> model;

  /** Whether an object whose state no operation observed is valid instead of unknown. */
  private final boolean acceptsUnread;

  private final long memoryBytes;
  private final Map<Optional<Object>, AdaptiveObjectMonitor> objects = new LinkedHashMap<>();
  private final Set<AdaptiveObjectMonitor> pendingObjects = new LinkedHashSet<>();
  private long lastEventNanos;
  private long receivedEvents;
  private long checkedEvents;
  private long discardedEffectBytes;

  /** The memory of the history segments that were too hard to check so far. */
  private long postponedBytes;

  private long nextCheckNanos = CHECK_INTERVAL_NANOS;
  private boolean isHistoryEmpty = true;
  private Optional<LinearizabilityViolation> violation = Optional.empty();
  private volatile boolean stopped;

  private LinearizabilityMonitor(Model<?> model, boolean acceptsUnread, long memoryBytes) {
    this.model = model;
    this.acceptsUnread = acceptsUnread;
    this.memoryBytes = Math.min(memoryBytes, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
  }

  /** Creates a monitor with the same settings as a run's checker. */
  public static LinearizabilityMonitor ofRun(Linearizability checker) {
    return new LinearizabilityMonitor(
        checker.model(), checker.acceptsUnread(), Limits.DEFAULT.memoryBytes());
  }

  /**
   * Creates a monitor for a history that Minos did not record.
   *
   * @param memoryBytes memory for the search on one object
   */
  public static LinearizabilityMonitor ofRecorded(Model<?> model, long memoryBytes) {
    return new LinearizabilityMonitor(model, /* acceptsUnread= */ true, memoryBytes);
  }

  /**
   * The counts of events and objects so far.
   *
   * @param events client events received
   * @param checkedEvents events checked and discarded
   * @param refuted whether a violation was found
   */
  public record Progress(long events, long checkedEvents, int objects, boolean refuted) {
    public static final Progress NONE = new Progress(0, 0, 0, /* refuted= */ false);
  }

  /**
   * Adds the history's next event.
   *
   * @return the first violation, if this event reveals it
   */
  public Optional<LinearizabilityViolation> accept(Op op) {
    isHistoryEmpty = false;
    if (op.isByNemesis()) {
      return Optional.empty();
    }
    receivedEvents++;
    lastEventNanos = op.time();
    boolean hadNoViolation = violation.isEmpty();
    AdaptiveObjectMonitor object =
        objects.computeIfAbsent(
            Optional.ofNullable(op.key()),
            key ->
                new AdaptiveObjectMonitor(
                    model, new MonitorLimits(this::budget, memoryBytes, BATCH_EVENTS_MIN)));
    runAndUpdateTotals(object, () -> object.accept(op));
    pendingObjects.add(object);
    if (op.time() >= nextCheckNanos) {
      nextCheckNanos = op.time() + CHECK_INTERVAL_NANOS;
      checkPending();
    }
    return hadNoViolation ? violation : Optional.empty();
  }

  /** Checks all events that can be checked now, even if there are few. */
  private void checkPending() {
    for (AdaptiveObjectMonitor object : List.copyOf(pendingObjects)) {
      runAndUpdateTotals(object, object::checkPending);
    }
    pendingObjects.removeIf(AdaptiveObjectMonitor::isCaughtUp);
    if (discardedEffectBytes > EFFECT_MEMORY_FACTOR * memoryBytes) {
      evictOldest();
    }
  }

  /** Evicts the least recently used objects until the effects use at most half of their limit. */
  private void evictOldest() {
    List<AdaptiveObjectMonitor> oldest =
        objects.values().stream()
            .filter(object -> object.isFullyChecked() && object.keptElementBytes() > 0)
            .sorted(Comparator.comparingLong(AdaptiveObjectMonitor::lastEventIndex))
            .toList();
    for (AdaptiveObjectMonitor object : oldest) {
      if (discardedEffectBytes > EFFECT_MEMORY_FACTOR * memoryBytes / 2) {
        discardedEffectBytes -= object.keptElementBytes();
        object.evict();
      }
    }
  }

  private void runAndUpdateTotals(AdaptiveObjectMonitor object, Runnable step) {
    long checkedEventsBefore = object.checkedEvents();
    long effectBytesBefore = object.keptElementBytes();
    long postponedBefore = object.postponedBytes();
    step.run();
    long postponedGrowth = object.postponedBytes() - postponedBefore;
    if (postponedBytes + postponedGrowth > memoryBytes) {
      object.giveUpIfPostponed();
    }
    checkedEvents += object.checkedEvents() - checkedEventsBefore;
    discardedEffectBytes += object.keptElementBytes() - effectBytesBefore;
    postponedBytes += object.postponedBytes() - postponedBefore;
    if (violation.isEmpty()
        && object.violation().isPresent()
        && ExternalModel.failureOf(model).isEmpty()) {
      violation =
          object.violation().map(detected -> detected.withDetectionTime(lastEventNanos, model));
    }
  }

  /**
   * Creates a budget that limits search configurations instead of time. Its fake clock advances by
   * one nanosecond per read, and searches read the clock about every 1000 configurations. After
   * {@link #stop}, one read uses up the budget.
   */
  private Budget budget(long configurations) {
    long maxClockReads = 1 + configurations / CONFIGURATIONS_PER_CLOCK_READ;
    AtomicLong clock = new AtomicLong();
    LongSupplier nanoClock = () -> clock.addAndGet(stopped ? maxClockReads : 1);
    return new Budget(new Limits(Duration.ofNanos(maxClockReads), memoryBytes), nanoClock);
  }

  /** Makes running checks end soon, without a result. Can be called from any thread. */
  public void stop() {
    stopped = true;
  }

  /** The first violation, if one was found. */
  public Optional<LinearizabilityViolation> violation() {
    return violation;
  }

  public Progress progress() {
    return new Progress(receivedEvents, checkedEvents, objects.size(), violation.isPresent());
  }

  /** Checks all remaining operations, and returns a verdict with a part for each object. */
  public Verdict close() {
    List<Verdict> objectVerdicts = new ArrayList<>();
    objects.forEach((key, object) -> {
      runAndUpdateTotals(object, object::close);
      objectVerdicts.add(verdict(NAME + key.map(name -> " key " + name).orElse(""), object));
    });
    boolean hasOnlyNemesisEvents = objectVerdicts.isEmpty() && !isHistoryEmpty;
    return hasOnlyNemesisEvents && acceptsUnread
        ? Verdict.valid(NAME)
        : Verdicts.unknownIfModelFailed(model, Verdict.of(NAME, objectVerdicts));
  }

  private Verdict verdict(String name, AdaptiveObjectMonitor object) {
    if (object.violation().isPresent()) {
      return Verdicts.invalid(name, object.violation().get().reason());
    }
    if (object.uncheckedReason().isPresent()) {
      return Verdict.unknown(name, object.uncheckedReason().get());
    }
    return object.observesState() || acceptsUnread
        ? Verdict.valid(name)
        : Verdict.unknown(name, "Not checked: no completed operation observed the state.");
  }
}
