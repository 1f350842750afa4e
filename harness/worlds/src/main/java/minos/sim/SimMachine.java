package minos.sim;

import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Resources;
import minos.disk.SimulatedDisk;
import minos.time.Time;

/** The machine of one simulated node, which outlives its processes: clocks, CPU and disk. */
final class SimMachine implements Resources {
  /** The CPU time to handle a message if the CPU is not limited. */
  private static final long MESSAGE_MICROS = 100;

  private static final long MESSAGE_NANOS = MESSAGE_MICROS * 1_000;

  private final Time time;
  private final SimClock clock;
  private final SimulatedDisk disk;
  private double cpuShare = 1;
  private long busyUntilNanos;

  SimMachine(Time time, SimulatedDisk disk) {
    this.disk = disk;
    this.time = time;
    this.clock = new SimClock(time);
  }

  SimulatedDisk disk() {
    return disk;
  }

  SimClock clock() {
    return clock;
  }

  /** Whether the machine's CPU is limited. */
  boolean isThrottled() {
    return cpuShare < 1;
  }

  /** Handles a message after all earlier ones, as fast as the CPU limit allows. */
  void scheduleOnCpu(Runnable handler) {
    busyUntilNanos = Math.max(time.nanos(), busyUntilNanos) + (long) (MESSAGE_NANOS / cpuShare);
    time.after(busyUntilNanos - time.nanos(), handler);
  }

  @Override
  public Evidence limitCpu(double share) {
    if (!(share > 0)) { // Also rejects NaN.
      throw new IllegalArgumentException("the share of a processor must be above 0, not " + share);
    }
    cpuShare = Math.min(1, share);
    return Evidence.of(
        isThrottled()
            ? "each message takes %d us of CPU time".formatted((long) (MESSAGE_MICROS / cpuShare))
            : "no CPU limit");
  }

  @Override
  public boolean limitsMemory() {
    return false;
  }

  @Override
  public Evidence limitMemory(long bytes) throws FaultNotInjected {
    throw new FaultNotInjected("the memory of a simulated machine cannot be limited");
  }
}
