package minos.app.bench;

import static minos.app.bench.BenchHistories.onManyKeys;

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

/**
 * Compares the time and memory of checking a history while it is recorded with those of checking it
 * afterwards.
 */
final class OnlineCheckBenchmark {

  /** Operations on each object that grows, such as a set. */
  private static final int OPERATIONS_AN_OBJECT = 2_000;

  private static final int OPS_AT_ONCE = 4_096;
  private static final int SOAK = 10;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final Duration CAP = Duration.ofSeconds(20);

  private final BenchOutput out;
  private final RealTime clock = new RealTime();
  private final List<Op> waiting = new ArrayList<>();
  private long nanos;
  private long keptMost;

  OnlineCheckBenchmark(BenchOutput out) {
    this.out = out;
  }

  /**
   * Checks histories of several lengths; the longest do not fit into memory, so they are checked
   * only while they are generated.
   */
  void measure(int ops) {
    out.say(
        "checked while operations arrive: milliseconds, most events held at once, heap used at "
            + "the end; then milliseconds to check the whole history afterwards");
    measure(onManyKeys(Kind.REGISTER, ops, 20).crashing(0.001), true);
    measure(HistoryShape.of(Kind.REGISTER, ops, 20).crashing(0.01), true);
    measure(HistoryShape.of(Kind.REGISTER, ops, 100).crashing(0.01), true);
    measure(HistoryShape.of(Kind.QUEUE, ops, 20).crashing(0.01), true);
    measure(HistoryShape.of(Kind.SET, Math.min(ops, 100_000), 20).crashing(0.01), true);
    int soak = Math.multiplyExact(SOAK, ops);
    measure(onManyKeys(Kind.REGISTER, soak, 20).crashing(0.001), false);
    for (Kind kind : List.of(Kind.COUNTER, Kind.GROWING_SET, Kind.LIST)) {
      int objects = Math.max(1, soak / OPERATIONS_AN_OBJECT);
      measure(HistoryShape.of(kind, soak, 20).crashing(0.001).keys(objects), false);
    }
  }

  private void measure(HistoryShape shape, boolean afterwards) {
    nanos = 0;
    keptMost = 0;
    LinearizabilityMonitor monitor =
        LinearizabilityMonitor.ofRecorded(shape.kind().model(), Long.MAX_VALUE);
    HardHistoryGenerator.record(
        shape,
        op -> {
          waiting.add(op);
          if (waiting.size() == OPS_AT_ONCE) {
            take(monitor);
          }
        });
    take(monitor);
    long bytes = bytesInUse();
    long begin = clock.nanos();
    Validity validity = monitor.close().validity();
    nanos += clock.nanos() - begin;
    out.say(
        "%-60s %-8s %9.1f %,9d kept %,5d MB %s",
        BenchHistories.name(shape),
        validity,
        nanos / NANOS_PER_MILLI,
        keptMost,
        bytes >> 20,
        afterwards ? String.format(Locale.ROOT, "%9.1f", millisAfterwards(shape)) : "");
  }

  private void take(LinearizabilityMonitor monitor) {
    long begin = clock.nanos();
    for (Op op : waiting) {
      var unused = monitor.take(op);
      LinearizabilityMonitor.Progress now = monitor.progress();
      keptMost = Math.max(keptMost, now.events() - now.judged());
    }
    nanos += clock.nanos() - begin;
    waiting.clear();
  }

  /** The size of the heap after a garbage collection. */
  static long bytesInUse() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private double millisAfterwards(HistoryShape shape) {
    Columns history = HardHistoryGenerator.of(shape);
    long begin = clock.nanos();
    var unused =
        Linearizability.ofRecorded(shape.kind().model())
            .check(history, new Budget(CAP, clock::nanos));
    return (clock.nanos() - begin) / NANOS_PER_MILLI;
  }
}
