package minos.host.clock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.ClockSetting;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.NodeClock;
import minos.time.Polling;
import minos.time.WallClock;

/**
 * Shifts a local server's wall clock by patching its vDSO, the kernel code in each process that
 * answers {@code clock_gettime}. Works even for programs that cannot load libfaketime, such as Go
 * programs. Cannot change the clock rate.
 */
public final class VdsoClock implements NodeClock {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration DEADLINE_SAMPLING_TIME = Duration.ofMillis(300);
  private static final long TOLERANCE_MILLIS = 100;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** How often the offset is reapplied, to reach processes that start during a fault. */
  private static final long RENEWAL_MILLIS = 100;

  private static final String FUTEX_SYSCALL_NUMBER = "202";
  private static final int FUTEX_CLOCK_REALTIME = 256;

  private final String node;
  private final PidSource processes;
  private Optional<PeriodicShift> periodicShift = Optional.empty();
  private volatile String lastErrorSuffix = "";
  private final Object readingLock = new Object();

  /** A process gives each reading only once, but several threads may wait for it. */
  private volatile long latestReadingNanos;

  /** Finds the processes of a server. */
  public interface PidSource {
    /** The local pids; empty if the server is down or runs on another machine. */
    List<Long> pids() throws FaultNotInjected;
  }

  public VdsoClock(String node, PidSource processes) {
    this.node = node;
    this.processes = processes;
  }

  /** Why this machine cannot shift clocks, in one line; empty if it can. */
  public static Optional<String> whyUnsupported() {
    try (ProcessVdso vdso = new ProcessVdso(ProcessHandle.current().pid())) {
      vdso.requirePatchable();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "it needs Linux on x86-64, and a kernel that allows writes to /proc/PID/mem ("
              + e.getMessage()
              + ")");
    }
  }

  /**
   * Verifies that the server reads its clock through the vDSO, and that a shift does not break its
   * timers.
   */
  public void selfTest() throws FaultNotInjected {
    shift(0); // patches the vDSO, so that it records readings
    long unused = awaitReadingMillis(); // throws if the server never reads the clock
    boolean usesWallClockTimers =
        Polling.until(
            DEADLINE_SAMPLING_TIME,
            () -> processes.pids().stream().anyMatch(VdsoClock::hasWallClockDeadline));
    if (usesWallClockTimers) {
      throw new FaultNotInjected(
          node
              + ": a shifted wall clock would break its server's timers, since the kernel expires"
              + " them by the real clock; containers with glibc have no such limit");
    }
  }

  /** Whether a thread is waiting for a wall-clock deadline, as pthread_cond_timedwait does. */
  private static boolean hasWallClockDeadline(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path thread : threads.toList()) {
        String[] syscall = Files.readString(thread.resolve("syscall")).split(" ", -1);
        if (isFutexWithWallClockDeadline(syscall)) {
          return true;
        }
      }
      return false;
    } catch (IOException | UncheckedIOException e) {
      return false; // the process or thread has ended
    }
  }

  /** The array holds a system call's number, followed by its arguments in hexadecimal. */
  private static boolean isFutexWithWallClockDeadline(String[] syscall) {
    if (!syscall[0].equals(FUTEX_SYSCALL_NUMBER)) {
      return false;
    }
    long futexOp = Long.parseUnsignedLong(syscall[2].substring("0x".length()), 16);
    String timeoutPointer = syscall[4];
    return (futexOp & FUTEX_CLOCK_REALTIME) != 0 && !timeoutPointer.equals("0x0");
  }

  @Override
  public synchronized Evidence set(ClockSetting setting) throws FaultNotInjected {
    periodicShift.ifPresent(PeriodicShift::stop);
    periodicShift = Optional.empty();
    return switch (setting) {
      case ClockSetting.Right() -> {
        int processCount = shift(0);
        yield Evidence.of("%s: wall clock set right; processes: %d".formatted(node, processCount));
      }
      case ClockSetting.Jump(long millis) -> {
        String observation = shiftAndVerify(millis);
        // A PeriodicShift alternates between two offsets. With equal ones, it only shifts the
        // processes that have started since.
        periodicShift = Optional.of(new PeriodicShift(RENEWAL_MILLIS, millis, millis, this::shift));
        yield Evidence.of(observation);
      }
      case ClockSetting.Strobe(long millis, long period) -> {
        String observation = shiftAndVerify(millis);
        periodicShift =
            Optional.of(new PeriodicShift(period, /* firstOffsetMillis= */ 0, millis, this::shift));
        yield Evidence.of(
            "%s, and back to the right time, every %d ms".formatted(observation, period));
      }
      case ClockSetting.Rate any ->
          throw new FaultNotInjected(node + ": the rate of its clocks cannot be changed");
    };
  }

  private String shiftAndVerify(long shiftMillis) throws FaultNotInjected {
    shift(shiftMillis);
    long before = trueTimeMillis();
    long reading = awaitReadingMillis();
    long after = trueTimeMillis();
    long unshifted = reading - shiftMillis;
    if (unshifted < before - TOLERANCE_MILLIS || unshifted > after + TOLERANCE_MILLIS) {
      throw new FaultNotInjected(
          "%s has a clock offset of %+d ms, not %+d ms"
              .formatted(node, reading - after, shiftMillis));
    }
    return "%s: wall clock %+d ms; the server read %s between %s and %s"
        .formatted(
            node,
            shiftMillis,
            Instant.ofEpochMilli(reading),
            Instant.ofEpochMilli(before),
            Instant.ofEpochMilli(after));
  }

  @Override
  public long offsetMillis() throws FaultNotInjected {
    return isPatched() ? awaitReadingMillis() - trueTimeMillis() : 0;
  }

  /**
   * Whether any server process is patched. A server restarted outside a clock fault is unpatched
   * and sees the true time.
   */
  private boolean isPatched() throws FaultNotInjected {
    for (long pid : processes.pids()) {
      try (ProcessVdso vdso = new ProcessVdso(pid)) {
        if (vdso.isPatched()) {
          return true;
        }
      } catch (IOException e) {
        recordError(e);
      }
    }
    return false;
  }

  /** Waits until the server reads its wall clock, and returns that reading in milliseconds. */
  private long awaitReadingMillis() throws FaultNotInjected {
    long earlier = collectReadingNanos();
    boolean hasReading = Polling.until(READ_TIMEOUT, () -> collectReadingNanos() != earlier);
    if (!hasReading) {
      throw new FaultNotInjected(
          "%s: its server did not read the wall clock within %d s%s"
              .formatted(node, READ_TIMEOUT.toSeconds(), lastErrorSuffix));
    }
    return latestReadingNanos / NANOS_PER_MILLI;
  }

  /** The latest clock reading of any server process; 0 if there has been none. */
  private long collectReadingNanos() throws FaultNotInjected {
    List<Long> pids = processes.pids();
    synchronized (readingLock) {
      long latest = 0;
      for (long pid : pids) {
        try (ProcessVdso vdso = new ProcessVdso(pid)) {
          latest = Math.max(latest, vdso.consumeReading());
        } catch (IOException e) {
          recordError(e);
        }
      }
      if (latest != 0) {
        latestReadingNanos = latest;
      }
      return latestReadingNanos;
    }
  }

  /** Applies an offset to all processes of the server, and returns how many were shifted. */
  private int shift(long millis) throws FaultNotInjected {
    int shifted = 0;
    for (long pid : processes.pids()) {
      try (ProcessVdso vdso = new ProcessVdso(pid)) {
        vdso.shift(millis * NANOS_PER_MILLI);
        shifted++;
      } catch (IOException e) {
        recordError(e);
      }
    }
    return shifted;
  }

  /**
   * Saves an error for a later timeout message. Does not throw, because any single process may exit
   * at any time.
   */
  private void recordError(IOException error) {
    lastErrorSuffix = "; last error: " + error.getMessage();
  }

  private static long trueTimeMillis() {
    return WallClock.now().toEpochMilli();
  }
}
