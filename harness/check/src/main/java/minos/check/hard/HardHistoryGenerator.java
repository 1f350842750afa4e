package minos.check.hard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates a hard-to-check history by simulating processes on atomic objects. Each operation takes
 * effect between its invocation and its return. Some operations are ten times slower, and some
 * crash (time out with an unknown outcome). Half of the crashed operations take effect, perhaps
 * much later. The history is linearizable unless a result is falsified (deliberately made wrong).
 */
public final class HardHistoryGenerator {
  private static final double MEAN_THINK_MILLIS = 0.2;
  private static final double MEAN_ONE_WAY_MILLIS = 0.5;
  private static final double SLOW_PROBABILITY = 0.02;
  private static final double SLOW_FACTOR = 10;
  private static final double TIMEOUT_MILLIS = 5;

  /** A crashed operation takes effect after the usual delay times one of these factors. */
  private static final int[] LATE_EFFECT_FACTORS = {1, 1, 3, 10, 30};

  private static final int FALSIFICATION_START_POINTS = 10;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Traffic traffic;
  private final Consumer<Op> sink;

  /** How many operations must have been invoked before a result may be falsified. */
  private final long firstFalsifiable;

  private final SplittableRandom random;
  private final List<SimulatedTarget> objects = new ArrayList<>();
  private final PriorityQueue<ScheduledStep> pendingSteps =
      new PriorityQueue<>(
          Comparator.comparingDouble(ScheduledStep::atMillis)
              .thenComparingLong(ScheduledStep::sequence));
  private final int[] processByWorker;
  private long sequence;
  private long eventCount;
  private long lastEventNanos;
  private int invokedCount;
  private boolean hasFalsified;

  /** The stages of a simulated operation. */
  private enum Stage {
    BEGIN,
    APPLY,
    END
  }

  private record ScheduledStep(
      double atMillis, long sequence, Stage stage, OpenOperation operation, int object) {}

  private HardHistoryGenerator(
      Traffic traffic,
      Function<SplittableRandom, SimulatedTarget> newObject,
      Consumer<Op> sink,
      long firstFalsifiable) {
    this.traffic = traffic;
    this.sink = sink;
    this.firstFalsifiable = firstFalsifiable;
    random = new SplittableRandom(traffic.seed());
    processByWorker = new int[traffic.processes()];
    for (int key = 0; key < traffic.keyCount(); key++) {
      objects.add(newObject.apply(random));
    }
  }

  /** Returns the whole history; the same shape gives the same history. */
  public static Columns generate(HistoryShape shape) {
    return generate(shape.traffic(), random -> newObject(shape, random));
  }

  /**
   * Returns a history of other objects than those of a {@link HistoryShape.Kind}.
   *
   * @throws IllegalArgumentException if a result is to be falsified, but none can be
   */
  public static Columns generate(
      Traffic traffic, Function<SplittableRandom, SimulatedTarget> newObject) {
    ColumnsBuilder columns = new ColumnsBuilder();
    streamTo(traffic, newObject, columns::addOrThrow);
    return columns.columns();
  }

  /** Streams the history's events to the sink without storing them. */
  public static void streamTo(HistoryShape shape, Consumer<Op> sink) {
    streamTo(shape.traffic(), random -> newObject(shape, random), sink);
  }

  private static void streamTo(
      Traffic traffic, Function<SplittableRandom, SimulatedTarget> newObject, Consumer<Op> sink) {
    long firstFalsifiable =
        traffic.isFalsified() ? findFirstFalsifiable(traffic, newObject) : Long.MAX_VALUE;
    new HardHistoryGenerator(traffic, newObject, sink, firstFalsifiable).run();
  }

  /**
   * Returns the latest start point (90%, 80%, ... of the operations) after which a result can be
   * falsified.
   */
  private static long findFirstFalsifiable(
      Traffic traffic, Function<SplittableRandom, SimulatedTarget> newObject) {
    for (int startPoint = FALSIFICATION_START_POINTS - 1; startPoint >= 0; startPoint--) {
      long from = (long) traffic.operations() * startPoint / FALSIFICATION_START_POINTS;
      HardHistoryGenerator trial =
          new HardHistoryGenerator(traffic, newObject, /* sink= */ op -> {}, from);
      trial.run();
      if (trial.hasFalsified) {
        return from;
      }
    }
    throw new IllegalArgumentException(
        "no operation of " + traffic + " can be falsified so that it is certainly wrong");
  }

  private static SimulatedTarget newObject(HistoryShape shape, SplittableRandom random) {
    return switch (shape.kind()) {
      case REGISTER -> new SimulatedRegister(shape, random);
      case QUEUE, LONG_QUEUE, STACK, PRIORITY_QUEUE -> new SimulatedQueue(shape, random);
      case SET -> new SimulatedSet(shape, random);
      case GROWING_SET, LIST -> new SimulatedCollection(shape, random);
      case COUNTER -> new SimulatedCounter(shape, random);
      case GROWING_TEXT, TEXT -> new SimulatedAppendableText(shape, random);
      case LOCK, NAMED_LOCK -> new SimulatedLock(shape, random);
      case MAP -> new SimulatedMapEntry(shape, random);
    };
  }

  private void run() {
    for (int worker = 0; worker < traffic.processes(); worker++) {
      processByWorker[worker] = worker;
      scheduleBegin(exponential(MEAN_ONE_WAY_MILLIS), worker);
    }
    for (ScheduledStep step = pendingSteps.poll(); step != null; step = pendingSteps.poll()) {
      switch (step.stage()) {
        case BEGIN -> begin(step);
        case APPLY -> objects.get(step.object()).apply(step.operation());
        case END -> end(step);
      }
    }
    for (int object = 0; object < objects.size(); object++) {
      runFinalOperation(object);
    }
  }

  private void runFinalOperation(int object) {
    SimulatedTarget store = objects.get(object);
    Optional<String> name = store.finalOperation();
    if (name.isEmpty()) {
      return;
    }
    OpenOperation operation =
        new OpenOperation(/* worker= */ 0, processByWorker[0], /* crashes= */ false, eventCount);
    operation.f = name.get();
    double atMillis = lastEventNanos / NANOS_PER_MILLI;
    streamTo(atMillis, operation, object, Op.Type.INVOKE, /* value= */ null);
    store.apply(operation);
    end(new ScheduledStep(atMillis, sequence, Stage.END, operation, object));
  }

  /** Only the worker matters here, since {@link #begin} chooses the operation and its object. */
  private void scheduleBegin(double atMillis, int worker) {
    OpenOperation placeholder =
        new OpenOperation(worker, /* process= */ worker, /* crashes= */ false, /* invokedAt= */ 0);
    schedule(atMillis, Stage.BEGIN, placeholder, /* object= */ 0);
  }

  private void begin(ScheduledStep step) {
    if (invokedCount == traffic.operations()) {
      return;
    }
    invokedCount++;
    int worker = step.operation().worker;
    int object = random.nextInt(traffic.keyCount());
    boolean crashes = traffic.crashRate() > 0 && random.nextDouble() < traffic.crashRate();
    OpenOperation operation =
        new OpenOperation(worker, processByWorker[worker], crashes, eventCount);
    objects.get(object).begin(operation);
    streamTo(step.atMillis(), operation, object, Op.Type.INVOKE, operation.argument);
    double slowdown = random.nextDouble() < SLOW_PROBABILITY ? SLOW_FACTOR : 1;
    double effectDelay = exponential(MEAN_ONE_WAY_MILLIS) * slowdown;
    double returnDelay = exponential(MEAN_ONE_WAY_MILLIS) * slowdown;
    if (!crashes) {
      schedule(step.atMillis() + effectDelay, Stage.APPLY, operation, object);
      schedule(step.atMillis() + effectDelay + returnDelay, Stage.END, operation, object);
      return;
    }
    boolean takesEffect = random.nextBoolean();
    if (takesEffect) {
      double lateDelay =
          effectDelay * LATE_EFFECT_FACTORS[random.nextInt(LATE_EFFECT_FACTORS.length)];
      schedule(step.atMillis() + lateDelay, Stage.APPLY, operation, object);
    }
    schedule(step.atMillis() + TIMEOUT_MILLIS + returnDelay, Stage.END, operation, object);
  }

  private void end(ScheduledStep step) {
    OpenOperation operation = step.operation();
    SimulatedTarget object = objects.get(step.object());
    if (operation.crashes) {
      // As in Jepsen, the worker continues under a new process number.
      processByWorker[operation.worker] += traffic.processes();
      streamTo(step.atMillis(), operation, step.object(), Op.Type.INFO, operation.argument);
    } else {
      if (!hasFalsified && invokedCount >= firstFalsifiable) {
        hasFalsified = object.falsify(operation);
      }
      object.end(operation, eventCount);
      Op.Type type = operation.failed ? Op.Type.FAIL : Op.Type.OK;
      streamTo(step.atMillis(), operation, step.object(), type, operation.result);
    }
    scheduleBegin(step.atMillis() + exponential(MEAN_THINK_MILLIS), operation.worker);
  }

  private void streamTo(
      double atMillis, OpenOperation operation, int object, Op.Type type, @Nullable Object value) {
    lastEventNanos = Math.max(lastEventNanos + 1, (long) (atMillis * NANOS_PER_MILLI));
    Long key = (long) object;
    sink.accept(
        new Op(
            eventCount++,
            lastEventNanos,
            operation.process,
            type,
            operation.f,
            key,
            value,
            operation.extra));
  }

  private void schedule(double atMillis, Stage stage, OpenOperation operation, int object) {
    pendingSteps.add(new ScheduledStep(atMillis, sequence++, stage, operation, object));
  }

  private double exponential(double mean) {
    return -mean * Math.log(1 - random.nextDouble());
  }
}
