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
import minos.history.Op;
import minos.model.ExternalModel;
import minos.model.Model;

/**
 * Checks whether a history is linearizable while it is being recorded. Its verdict is the same that
 * {@link minos.check.linear.Linearizability} gives on the recorded history, or unknown. It keeps
 * only events that are not checked yet, possible states of each object, and operations of unknown
 * outcome that may still take effect, so a history may be far longer than fits in memory. A set or
 * list that only grows takes a few bytes for each element; if memory runs short, those unused for
 * longest are dropped.
 *
 * <p>Deterministic: it reads no clock, and its budget is a number of configurations.
 */
public final class LinearizabilityMonitor {
  private static final String NAME = "linearizable";
  private static final long LOOK_NANOS = 250_000_000;

  /** The number of events from which on a specialized algorithm is faster. */
  private static final int EVENTS_MIN = 256;

  /**
   * Searches may use the heap size divided by this number, since a growing table needs twice its
   * size.
   */
  private static final int HEAP_PART = 8;

  /**
   * The memory for the elements of removed operations, as a multiple of the memory for searches.
   */
  private static final int SETTLED_PARTS = 2;

  private final Model<?> model;
  private final boolean acceptsUnread;
  private final long memoryBytes;
  private final Map<Optional<Object>, AdaptiveObjectMonitor> objects = new LinkedHashMap<>();
  private final Set<AdaptiveObjectMonitor> busy = new LinkedHashSet<>();
  private long now;
  private long taken;
  private long judged;
  private long settledBytes;
  private long postponedBytes;
  private long nextLook = LOOK_NANOS;
  private boolean isEmpty = true;
  private Optional<LinearizabilityViolation> violation = Optional.empty();
  private volatile boolean stopped;

  private LinearizabilityMonitor(Model<?> model, boolean nothingIsValid, long memoryBytes) {
    this.model = model;
    this.acceptsUnread = nothingIsValid;
    this.memoryBytes = Math.min(memoryBytes, Runtime.getRuntime().maxMemory() / HEAP_PART);
  }

  /** Creates a monitor that judges a run of Minos as its checker does. */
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
    return new LinearizabilityMonitor(model, true, memoryBytes);
  }

  /**
   * The numbers of events and objects that were checked so far.
   *
   * @param events of clients
   * @param judged events that were explained and forgotten
   * @param refuted whether there is a contradiction
   */
  public record Progress(long events, long judged, int objects, boolean refuted) {
    public static final Progress NONE = new Progress(0, 0, 0, false);
  }

  /**
   * Adds the next operation of the history.
   *
   * @return the first violation, if this line shows it
   */
  public Optional<LinearizabilityViolation> take(Op op) {
    isEmpty = false;
    if (op.isByNemesis()) {
      return Optional.empty();
    }
    taken++;
    now = op.time();
    boolean wasSound = violation.isEmpty();
    AdaptiveObjectMonitor object =
        objects.computeIfAbsent(
            Optional.ofNullable(op.key()),
            key ->
                new AdaptiveObjectMonitor(
                    model, new MonitorLimits(this::budget, memoryBytes, EVENTS_MIN)));
    see(object, () -> object.take(op));
    busy.add(object);
    if (op.time() >= nextLook) {
      nextLook = op.time() + LOOK_NANOS;
      look();
    }
    return wasSound ? violation : Optional.empty();
  }

  /** Checks all events that can be checked now, even if there are few. */
  private void look() {
    for (AdaptiveObjectMonitor object : List.copyOf(busy)) {
      see(object, object::look);
    }
    busy.removeIf(AdaptiveObjectMonitor::isIdle);
    if (settledBytes > SETTLED_PARTS * memoryBytes) {
      makeRoom();
    }
  }

  /** Drops the objects unused for longest until half of the memory is free. */
  private void makeRoom() {
    List<AdaptiveObjectMonitor> oldest =
        objects.values().stream()
            .filter(object -> object.isExplained() && object.settledBytes() > 0)
            .sorted(Comparator.comparingLong(AdaptiveObjectMonitor::lastIndex))
            .toList();
    for (AdaptiveObjectMonitor object : oldest) {
      if (settledBytes > SETTLED_PARTS * memoryBytes / 2) {
        settledBytes -= object.settledBytes();
        object.evict();
      }
    }
  }

  private void see(AdaptiveObjectMonitor object, Runnable step) {
    long before = object.judged();
    long settledBefore = object.settledBytes();
    long postponedBefore = object.postponedBytes();
    step.run();
    if (postponedBytes + object.postponedBytes() - postponedBefore > memoryBytes) {
      object.giveUp();
    }
    judged += object.judged() - before;
    settledBytes += object.settledBytes() - settledBefore;
    postponedBytes += object.postponedBytes() - postponedBefore;
    if (violation.isEmpty()
        && object.violation().isPresent()
        && ExternalModel.failureOf(model).isEmpty()) {
      violation = object.violation().map(found -> found.seenAt(now, model));
    }
  }

  /**
   * A budget whose clock counts how often it is read, which is once in about a thousand
   * configurations.
   */
  private Budget budget(long configurations) {
    long looks = 1 + configurations / 1000;
    AtomicLong clock = new AtomicLong();
    LongSupplier nanoClock = () -> clock.addAndGet(stopped ? looks : 1);
    return new Budget(new Limits(Duration.ofNanos(looks), memoryBytes), nanoClock);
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
    return new Progress(taken, judged, objects.size(), violation.isPresent());
  }

  /** Checks all remaining operations, and returns one result for each object. */
  public Verdict close() {
    List<Verdict> parts = new ArrayList<>();
    objects.forEach((key, object) -> {
      see(object, object::close);
      parts.add(verdict(NAME + key.map(name -> " key " + name).orElse(""), object));
    });
    return parts.isEmpty() && acceptsUnread && !isEmpty
        ? Verdict.valid(NAME)
        : Verdicts.confirm(model, Verdict.of(NAME, parts));
  }

  private Verdict verdict(String name, AdaptiveObjectMonitor object) {
    Optional<Verdict> refuted =
        object.violation().map(found -> Verdicts.invalid(name, found.reason()));
    return refuted
        .or(() -> object.unjudged().map(why -> Verdict.unknown(name, why)))
        .orElseGet(() ->
            object.observes() || acceptsUnread
                ? Verdict.valid(name)
                : Verdict.unknown(name, "Not checked: no completed operation observed the state."));
  }
}
