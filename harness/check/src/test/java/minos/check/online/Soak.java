package minos.check.online;

import java.util.Locale;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.linear.Linearizability;

/** Checks a long run on few objects while it happens, in a JVM of its own with a small heap. */
final class Soak {
  private Soak() {}

  /**
   * @param arguments kind, operations, clients, keys, percentage that crash, number of values or 0
   */
  public static void main(String[] arguments) {
    HistoryShape shape =
        HistoryShape.of(
                HistoryShape.Kind.valueOf(arguments[0].toUpperCase(Locale.ROOT)),
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]))
            .withKeyCount(Integer.parseInt(arguments[3]))
            .withCrashRate(Double.parseDouble(arguments[4]) / 100)
            .withDistinctValues(Integer.parseInt(arguments[5]));
    LinearizabilityMonitor monitor =
        LinearizabilityMonitor.ofRun(new Linearizability(shape.kind().model()));
    long[] waiting = {0};
    long begin = System.nanoTime();
    HardHistoryGenerator.streamTo(
        shape,
        op -> {
          var unused = monitor.accept(op);
          LinearizabilityMonitor.Progress now = monitor.progress();
          waiting[0] = Math.max(waiting[0], now.events() - now.checkedEvents());
        });
    Verdict verdict = monitor.close();
    long millis = (System.nanoTime() - begin) / 1_000_000;
    Runtime runtime = Runtime.getRuntime();
    System.gc();
    System.out.printf(
        "%s %s, %,d events, at most %,d waiting, %,d ms, %,d MB used of %,d, %s%n",
        String.join(" ", arguments),
        verdict.validity(),
        monitor.progress().events(),
        waiting[0],
        millis,
        (runtime.totalMemory() - runtime.freeMemory()) >> 20,
        runtime.maxMemory() >> 20,
        verdict.reasons());
    System.exit(verdict.validity() == Validity.VALID ? 0 : 1);
  }
}
