package minos.sim;

import minos.cluster.ClockSetting;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.NodeClock;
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

  /**
   * A simulated machine's monotonic and wall clocks, which outlive its processes. Both run at the
   * same adjustable rate. The wall clock can also jump. "True" time is that of the simulation.
   */
  static final class SimClock implements NodeClock {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Time time;
    private double rate = 1;

    /** Counts the calls of {@link #set}, so that an earlier strobe can tell that it must stop. */
    private long settingGeneration;

    private long monotonicNanosAtRateChange;

    private long trueNanosAtRateChange;

    /** How far the wall clock is ahead of the monotonic one. */
    private long wallOffsetNanos;

    SimClock(Time time) {
      this.time = time;
    }

    /** The monotonic clock of this machine, in nanoseconds. */
    long monotonicNanos() {
      long elapsed = time.nanos() - trueNanosAtRateChange;
      return monotonicNanosAtRateChange + (rate == 1 ? elapsed : (long) (elapsed * rate));
    }

    long wallNanos() {
      return monotonicNanos() + wallOffsetNanos;
    }

    /** Converts a duration on this clock to a duration in true time. */
    long toTrueNanos(long nanos) {
      return rate == 1 ? nanos : (long) Math.ceil(nanos / rate);
    }

    @Override
    public Evidence set(ClockSetting setting) {
      settingGeneration++;
      switch (setting) {
        case ClockSetting.Right() -> { // back to the correct time
          setRate(1);
          setWallSkew(0);
        }
        case ClockSetting.Jump(long millis) -> {
          setRate(1);
          setWallSkew(millis);
        }
        case ClockSetting.Strobe strobe -> {
          setRate(1);
          toggleStrobe(strobe, /* isSkewed= */ true, settingGeneration);
        }
        case ClockSetting.Rate(double factor) -> setRate(factor);
      }
      return Evidence.of(
          "wall clock %+d ms, clocks run at %s times the normal rate"
              .formatted(offsetMillis(), rate));
    }

    private void setRate(double factor) {
      if (!(factor > 0 && Double.isFinite(factor))) {
        throw new IllegalArgumentException("the rate of a clock must be above 0, not " + factor);
      }
      monotonicNanosAtRateChange = monotonicNanos();
      trueNanosAtRateChange = time.nanos();
      rate = factor;
    }

    /** Sets the wall clock this far ahead of the true time. */
    private void setWallSkew(long millis) {
      wallOffsetNanos = time.nanos() + millis * NANOS_PER_MILLI - monotonicNanos();
    }

    /** Toggles the wall clock's skew until the clock is set again. */
    private void toggleStrobe(ClockSetting.Strobe strobe, boolean isSkewed, long generation) {
      if (settingGeneration == generation) {
        setWallSkew(isSkewed ? strobe.millis() : 0);
        time.after(
            strobe.periodMillis() * NANOS_PER_MILLI,
            () -> toggleStrobe(strobe, !isSkewed, generation));
      }
    }

    @Override
    public long offsetMillis() {
      return Math.floorDiv(wallNanos() - time.nanos(), NANOS_PER_MILLI);
    }
  }
}
