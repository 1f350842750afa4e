package minos.cli.suite;

/**
 * Limits parallel runs by the CPU utilization over minutes. On saturated processors, a further run
 * adds hardly any faults, and costs acknowledged writes. Single samples cannot tell, since every
 * cluster is idle during some faults.
 */
final class SaturationLimit {
  private static final long PERIOD_NANOS = 120_000_000_000L;
  private static final double SATURATED = 0.9;
  private static final double SPARE = 0.7;

  private final int runsMin;
  private int runs = Integer.MAX_VALUE;
  private int mostRunning;
  private long periodNanos;
  private double busyNanos;

  SaturationLimit(int runsMin) {
    this.runsMin = runsMin;
  }

  void addSample(double cpuLoad, long nanos, int running) {
    periodNanos += nanos;
    busyNanos += cpuLoad * nanos;
    mostRunning = Math.max(mostRunning, running);
    if (periodNanos < PERIOD_NANOS) {
      return;
    }
    double meanLoad = busyNanos / periodNanos;
    // Runs from before the last cut may have lasted into this period.
    int used = Math.min(runs, mostRunning);
    if (meanLoad < SPARE) {
      runs = used + Math.ceilDiv(used, 3);
    } else {
      runs = meanLoad < SATURATED ? used : used * 3 / 4;
    }
    runs = Math.max(runsMin, runs);
    periodNanos = 0;
    busyNanos = 0;
    mostRunning = 0;
  }

  int runs() {
    return runs;
  }
}
