package minos.cli.suite;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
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

  private static final long SAMPLE_NANOS = 900_000_000;

  private final OptionalInt fixedLimit;
  private final DoubleSupplier cpuLoad;
  private final LongSupplier clock;
  private long sampledAt;
  private boolean wasSteady;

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
   * @param canShare whether the running cases and the next one can all run side by side
   */
  boolean tryAdmit(List<CaseRun> running, boolean canShare) {
    if (fixedLimit.isPresent() || running.isEmpty()) {
      return running.size() < fixedLimit.orElse(1);
    }
    boolean isSteady = running.stream().noneMatch(CaseRun::isStarting);
    if (clock.getAsLong() - sampledAt < SAMPLE_NANOS) {
      return false;
    }
    double load = cpuLoad.getAsDouble();
    // A sample is meaningless if a cluster was starting during it.
    boolean hasCapacity =
        canShare
            && isSteady
            && wasSteady
            && load >= 0
            && load < CPU_LOAD_MAX
            && running.size() < RUNS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors();
    sampledAt = clock.getAsLong();
    wasSteady = isSteady && !hasCapacity;
    return hasCapacity;
  }
}
