package minos.cli.suite;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.OptionalInt;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import minos.time.RealTime;

/**
 * Decides whether another real-time case can start beside the running ones. Clusters mostly wait,
 * but a cluster that is starved of CPU holds elections that no fault has caused.
 */
final class RealTimeCapacity {
  private static final int RUNS_PER_PROCESSOR = 2;

  /** The CPU utilization below which one more cluster can start. */
  private static final double CPU_LOAD_MAX = 0.7;

  private static final long SAMPLE_INTERVAL_NANOS = 900_000_000;

  /**
   * A start that lasts this many samples is slow. Such a store, often a JVM, also burns CPU on each
   * restart, which samples between faults miss.
   */
  private static final int SLOW_START_SAMPLES = 5;

  private final OptionalInt fixedLimit;
  private final DoubleSupplier cpuLoad;
  private final LongSupplier clock;
  private long sampledAt;
  private boolean wasSteady;
  private int startupSamples;
  private boolean hasStartedQuickly;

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
  boolean tryAdmit(int running, boolean isSteady, boolean canShare) {
    if (fixedLimit.isPresent() || running == 0) {
      return running < fixedLimit.orElse(1);
    }

    if (clock.getAsLong() - sampledAt < SAMPLE_INTERVAL_NANOS) {
      return false;
    }
    double load = cpuLoad.getAsDouble();
    trackStartupTime(isSteady);
    // A sample is meaningless if a cluster was starting during it.
    boolean hasCapacity =
        canShare
            && isSteady
            && wasSteady
            && load >= 0
            && load < CPU_LOAD_MAX
            && running < runsMax();
    sampledAt = clock.getAsLong();
    wasSteady = isSteady && !hasCapacity;
    if (hasCapacity) {
      startupSamples = 0;
    }
    return hasCapacity;
  }

  private void trackStartupTime(boolean hasStarted) {
    if (hasStarted) {
      hasStartedQuickly |= startupSamples < SLOW_START_SAMPLES;
    } else {
      startupSamples++;
    }
  }

  private int runsMax() {
    return (hasStartedQuickly ? RUNS_PER_PROCESSOR : 1)
        * Runtime.getRuntime().availableProcessors();
  }
}
