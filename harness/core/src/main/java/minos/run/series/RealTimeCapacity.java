package minos.run.series;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.OptionalInt;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import minos.time.RealTime;

/**
 * Decides whether another real-time (not simulated) case can start beside the running ones.
 * Clusters are mostly idle, so several can share a processor. But a cluster that is starved of CPU
 * holds elections that no fault has caused.
 */
final class RealTimeCapacity {
  private static final int RUNS_PER_PROCESSOR = 2;

  /** The CPU utilization below which one more cluster can start. */
  private static final double CPU_LOAD_MAX = 0.7;

  /**
   * Replaces {@link #CPU_LOAD_MAX} for a store that starts quickly. Its ballast uses what is free,
   * and yields it to the next cluster. Beyond this, further clusters only cost writes.
   */
  private static final double LIGHT_CLUSTERS_CPU_LOAD_MAX = 0.85;

  private static final long SAMPLE_INTERVAL_NANOS = 900_000_000;

  /**
   * A store that needs this many sample intervals to start is slow, and gets only one run per
   * processor. Such a store, often a JVM, also burns CPU on each restart, which CPU samples taken
   * between faults do not show.
   */
  private static final int SLOW_START_SAMPLES = 5;

  /** A starting cluster that uses fewer processors than this is waiting. */
  private static final double WORKING_PROCESSORS_MIN = 0.8;

  /** After this time, other work may have begun on the machine, so the room is measured again. */
  private static final long ROOM_LIFETIME_NANOS = 120_000_000_000L;

  private final OptionalInt fixedLimit;
  private final DoubleSupplier cpuLoad;
  private final LongSupplier clock;
  private final SaturationLimit saturation = new SaturationLimit(processors());
  private long lastSampleNanos;
  private boolean wasSteadyAtLastSample;
  private int samplesDuringStartup;
  private boolean hasStartedQuickly;
  private Room room = new Room(/* store= */ "", /* runs= */ 0, /* measuredNanos= */ 0);

  /** How many runs of a store the machine had room for. */
  private record Room(String store, int runs, long measuredNanos) {}

  /**
   * Creates a fixed or load-based limit.
   *
   * @param fixedLimit the number of parallel runs that the user chose; empty to follow the
   *     machine's load
   * @param cpuLoad the CPU utilization since the previous call; negative if unknown
   */
  RealTimeCapacity(OptionalInt fixedLimit, DoubleSupplier cpuLoad, LongSupplier clock) {
    this.fixedLimit = fixedLimit;
    this.cpuLoad = cpuLoad;
    this.clock = clock;
  }

  static RealTimeCapacity ofThisMachine(OptionalInt fixedLimit) {
    DoubleSupplier cpuLoad =
        () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    return new RealTimeCapacity(fixedLimit, cpuLoad, new RealTime()::nanos);
  }

  /**
   * Returns whether another case can start now; may sample the CPU load.
   *
   * @param running the number of running cases
   * @param isSteady whether the stores of all running cases have started
   * @param canShare whether the running cases and the new case can share a machine
   */
  boolean tryAdmit(String store, int running, boolean isSteady, boolean canShare) {
    if (fixedLimit.isPresent()) {
      return running < fixedLimit.getAsInt();
    }
    if (running == 0 || (canShare && replacesEndedRun(store, running))) {
      return true;
    }

    if (clock.getAsLong() - lastSampleNanos < SAMPLE_INTERVAL_NANOS) {
      return false;
    }
    double load = cpuLoad.getAsDouble();
    saturation.addSample(load, clock.getAsLong() - lastSampleNanos, running);
    trackStartupTime(isSteady, load);
    // A sample is meaningless if a cluster was starting during it.
    boolean isSampleUsable = isSteady && wasSteadyAtLastSample && load >= 0;
    // Other work yields to servers that mostly sleep, so even a busy machine gets a second run.
    boolean hasCpu = load < cpuLoadMax() || (running == 1 && processors() > 1);
    boolean hasCapacity = canShare && isSampleUsable && hasCpu && running < runsMax();
    lastSampleNanos = clock.getAsLong();
    // A case admitted now will be starting during the next sample, which makes that unusable.
    wasSteadyAtLastSample = isSteady && !hasCapacity;
    if (hasCapacity) {
      samplesDuringStartup = 0;
      room = new Room(store, running + 1, lastSampleNanos);
    }
    return hasCapacity;
  }

  /** Stores that start slowly would starve each other if they started together. */
  private boolean replacesEndedRun(String store, int running) {
    return hasStartedQuickly
        && room.store().equals(store)
        && running < Math.min(room.runs(), saturation.runs())
        && clock.getAsLong() - room.measuredNanos() < ROOM_LIFETIME_NANOS;
  }

  /**
   * Mere waiting does not make a start slow. For example, it takes Minos seconds to learn that a
   * server never reads its clock.
   */
  private void trackStartupTime(boolean hasStarted, double load) {
    if (hasStarted) {
      hasStartedQuickly |= samplesDuringStartup < SLOW_START_SAMPLES;
    } else if (load < 0 || load * processors() >= WORKING_PROCESSORS_MIN) {
      samplesDuringStartup++;
    }
  }

  private double cpuLoadMax() {
    return hasStartedQuickly ? LIGHT_CLUSTERS_CPU_LOAD_MAX : CPU_LOAD_MAX;
  }

  private int runsMax() {
    return Math.min((hasStartedQuickly ? RUNS_PER_PROCESSOR : 1) * processors(), saturation.runs());
  }

  private static int processors() {
    return Runtime.getRuntime().availableProcessors();
  }

  /**
   * Limits parallel runs by the CPU utilization over minutes. On saturated processors, a further
   * run adds hardly any faults, and costs acknowledged writes. Single samples cannot tell, since
   * every cluster is idle during some faults.
   */
  private static final class SaturationLimit {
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
}
