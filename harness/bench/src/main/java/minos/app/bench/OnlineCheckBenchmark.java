package minos.app.bench;

import static minos.app.bench.BenchHistories.multiKeyShape;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.check.linear.Linearizability;
import minos.check.online.LinearizabilityMonitor;
import minos.history.Columns;
import minos.history.Op;
import minos.time.RealTime;

/** Compares time and memory of checks as operations arrive (online) and afterwards (offline). */
final class OnlineCheckBenchmark {

  /** Operations per object, for growing objects such as sets. */
  private static final int OPERATIONS_PER_OBJECT = 2_000;

  private static final int BATCH_SIZE = 4_096;
  private static final int LONG_HISTORY_FACTOR = 10;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final Duration CHECK_TIME_LIMIT = Duration.ofSeconds(20);

  private final BenchOutput out;
  private final RealTime clock = new RealTime();
  private final List<Op> batch = new ArrayList<>();
  private long checkNanos;
  private long peakRetainedEvents;

  OnlineCheckBenchmark(BenchOutput out) {
    this.out = out;
  }

  /**
   * Checks histories of several lengths. The longest histories do not fit in memory, so they are
   * only checked online.
   */
  void measure(int ops) {
    out.printLine(
        "checked while operations arrive: milliseconds, most events held at once, heap used at "
            + "the end; then milliseconds to check the whole history afterwards");
    // Each shape takes the kind of object, the number of operations and the number of clients.
    List.of(
            multiKeyShape(Kind.REGISTER, ops, 20).withCrashRate(0.001),
            HistoryShape.of(Kind.REGISTER, ops, 20).withCrashRate(0.01),
            HistoryShape.of(Kind.REGISTER, ops, 100).withCrashRate(0.01),
            HistoryShape.of(Kind.QUEUE, ops, 20).withCrashRate(0.01),
            HistoryShape.of(Kind.SET, Math.min(ops, 100_000), 20).withCrashRate(0.01))
        .forEach(shape -> measure(shape, /* comparesOffline= */ true));
    int longHistoryOps = Math.multiplyExact(LONG_HISTORY_FACTOR, ops);
    measure(
        multiKeyShape(Kind.REGISTER, longHistoryOps, 20).withCrashRate(0.001),
        /* comparesOffline= */ false);
    for (Kind kind : List.of(Kind.COUNTER, Kind.GROWING_SET, Kind.LIST)) {
      int objects = Math.max(1, longHistoryOps / OPERATIONS_PER_OBJECT);
      measure(
          HistoryShape.of(kind, longHistoryOps, 20).withCrashRate(0.001).withKeyCount(objects),
          /* comparesOffline= */ false);
    }
  }

  private void measure(HistoryShape shape, boolean comparesOffline) {
    checkNanos = 0;
    peakRetainedEvents = 0;
    LinearizabilityMonitor monitor =
        LinearizabilityMonitor.ofRecorded(shape.kind().model(), /* memoryBytes= */ Long.MAX_VALUE);
    HardHistoryGenerator.streamTo(
        shape,
        op -> {
          batch.add(op);
          if (batch.size() == BATCH_SIZE) {
            feedBatch(monitor);
          }
        });
    feedBatch(monitor);
    long heapBytes = heapAfterGc();
    long startNanos = clock.nanos();
    Validity validity = monitor.close().validity();
    checkNanos += clock.nanos() - startNanos;
    out.printLine(
        "%-60s %-8s %9.1f %,9d kept %,5d MB %s",
        BenchHistories.name(shape),
        validity,
        checkNanos / NANOS_PER_MILLI,
        peakRetainedEvents,
        heapBytes >> 20,
        comparesOffline ? String.format(Locale.ROOT, "%9.1f", measureOfflineMillis(shape)) : "");
  }

  private void feedBatch(LinearizabilityMonitor monitor) {
    long startNanos = clock.nanos();
    for (Op op : batch) {
      var unused = monitor.accept(op);
      LinearizabilityMonitor.Progress progress = monitor.progress();
      peakRetainedEvents =
          Math.max(peakRetainedEvents, progress.events() - progress.checkedEvents());
    }
    checkNanos += clock.nanos() - startNanos;
    batch.clear();
  }

  /** The size of the heap after a garbage collection. */
  static long heapAfterGc() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private double measureOfflineMillis(HistoryShape shape) {
    Columns history = HardHistoryGenerator.generate(shape);
    long startNanos = clock.nanos();
    var unused =
        Linearizability.ofRecorded(shape.kind().model())
            .check(history, new Budget(CHECK_TIME_LIMIT, clock::nanos));
    return (clock.nanos() - startNanos) / NANOS_PER_MILLI;
  }
}
