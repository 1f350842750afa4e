package minos.cli.suite;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import minos.time.RealTime;

/**
 * Decides whether another case in real time can start beside those that are running. Clusters
 * mostly wait, but one that gets too little processor time has elections that no fault has caused.
 */
final class RealTimeCapacity {
  private static final int RUNS_PER_PROCESSOR = 2;

  /** The share of the processors' time that leaves enough for one more cluster. */
  private static final double BUSY_MAX = 0.7;

  private static final long SAMPLE_NANOS = 900_000_000;

  private final OptionalInt fixed;
  private final DoubleSupplier busy;
  private final LongSupplier clock;
  private long sampledAt;
  private boolean wasCalm;

  /**
   * @param fixed the number that the user chose; empty to follow the load of the machine
   * @param busy the share of the processors' time that was used since the call before; negative if
   *     that is unknown
   */
  RealTimeCapacity(OptionalInt fixed, DoubleSupplier busy, LongSupplier clock) {
    this.fixed = fixed;
    this.busy = busy;
    this.clock = clock;
  }

  static RealTimeCapacity ofThisMachine(OptionalInt fixed) {
    DoubleSupplier busy =
        () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    return new RealTimeCapacity(fixed, busy, new RealTime()::nanos);
  }

  /**
   * @param canShare whether all these cases and the next can run side by side
   */
  boolean hasRoom(List<CaseRun> running, boolean canShare) {
    if (fixed.isPresent() || running.isEmpty()) {
      return running.size() < fixed.orElse(1);
    }
    boolean isCalm = running.stream().noneMatch(CaseRun::isStarting);
    if (clock.getAsLong() - sampledAt < SAMPLE_NANOS) {
      return false;
    }
    double share = busy.getAsDouble();
    // A sample says nothing if a cluster was starting during it.
    boolean hasRoom =
        canShare
            && isCalm
            && wasCalm
            && share >= 0
            && share < BUSY_MAX
            && running.size() < RUNS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors();
    sampledAt = clock.getAsLong();
    wasCalm = isCalm && !hasRoom;
    return hasRoom;
  }
}
