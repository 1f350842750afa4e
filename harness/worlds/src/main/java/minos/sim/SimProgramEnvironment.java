package minos.sim;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import minos.disk.Disk;
import minos.time.Time;

/** The environment of a simulated program: clock, timers, network, disk and log of one process. */
public interface SimProgramEnvironment {
  /** The name that others use to send messages to this process. */
  String name();

  /** The names of all nodes, in order. */
  List<String> nodes();

  /**
   * The monotonic clock of this process. As with System.nanoTime, readings of different processes
   * cannot be compared.
   */
  long nanos();

  /**
   * Runs a task later, unless the process has ended by then; if the process is paused, the task
   * waits until it resumes. Tasks due at the same instant run in the order of these calls.
   */
  Time.Timer after(long delayNanos, Runnable task);

  /**
   * Sends a message without waiting.
   *
   * @param message passed by reference, so it must be immutable
   */
  void send(String to, Object message);

  /**
   * The disk of this node, which outlives the process. An fsync blocks the process: later messages
   * are sent only when the fsync completes, and no other task or message is handled meanwhile.
   */
  Disk disk();

  /** An alternative to {@link #disk} for programs that fsync on another thread. Do not use both. */
  SimDiskThread diskThread();

  /**
   * Crashes the process once the current task or message has been handled, and drops any further
   * sends. Use this in callbacks whose exceptions a library would swallow.
   */
  void crash(Exception cause);

  /** A random generator with a seed of its own for each process. */
  RandomGenerator random();

  /** Adds a line to this node's log, which outlives the process. */
  void log(String line);

  /**
   * Like {@link #log}, but writes to a file of this name, which is collected together with the log.
   *
   * @param line called only if somebody reads the file
   */
  void write(String file, Supplier<String> line);

  /**
   * This machine's wall clock, in nanoseconds since the cluster started. It is the same on all
   * machines, unless a clock fault makes it jump forward or back.
   */
  long wallNanos();

  /** The wall clock, for libraries; it starts at 2000-01-01. */
  default Clock clock() {
    Instant epoch = Instant.parse("2000-01-01T00:00:00Z");
    InstantSource source = () -> epoch.plusNanos(wallNanos());
    return source.withZone(ZoneOffset.UTC);
  }
}
