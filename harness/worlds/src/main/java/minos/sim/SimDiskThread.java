package minos.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import minos.disk.Disk;
import minos.disk.SimulatedDisk;
import minos.disk.SimulatedDisk.Work;

/**
 * Simulates a program's disk writer threads, so that the program handles messages during an fsync.
 * Work that fails ends the process.
 */
public final class SimDiskThread {
  private final SimProgramEnvironment host;
  private final SimulatedDisk disk;
  private final LongSupplier fsyncNanos;
  private final Deque<Work> queued = new ArrayDeque<>();
  private boolean isCommitting;

  SimDiskThread(SimProgramEnvironment host, SimulatedDisk disk, LongSupplier fsyncNanos) {
    this.host = host;
    this.disk = disk;
    this.fsyncNanos = fsyncNanos;
  }

  /** The files of the node. While the program recovers from them, fsyncs take no time. */
  public Disk files() {
    return disk;
  }

  /**
   * Runs work now. Its last fsync stays pending until the next fsync starts or a {@link #commit}
   * completes.
   */
  public void run(Work work) {
    disk.beginDeferringFsyncs();
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs work now, such as a log append, and runs the callback when its fsyncs have taken effect. A
   * power loss in between may lose the written data.
   *
   * @throws IllegalStateException if the previous commit has not ended
   */
  public void commit(Work work, Runnable onDurable) {
    if (isCommitting) {
      throw new IllegalStateException(host.name() + " began a commit during another one");
    }
    isCommitting = true;
    run(work);
    host.after(
        fsyncNanos.getAsLong(),
        () -> {
          run(disk::finishPendingFsync);
          isCommitting = false;
          onDurable.run();
        });
  }

  public boolean isCommitting() {
    return isCommitting;
  }

  /**
   * Queues background work that is independent of commits, such as a snapshot step. Items run in
   * order, each after one fsync delay.
   */
  public void queue(Work work) {
    queued.addLast(work);
    boolean wasIdle = queued.size() == 1;
    if (wasIdle) {
      host.after(fsyncNanos.getAsLong(), this::runQueued);
    }
  }

  private void runQueued() {
    run(() -> disk.withInstantFsyncs(queued.getFirst()));
    queued.removeFirst();
    if (!queued.isEmpty()) {
      host.after(fsyncNanos.getAsLong(), this::runQueued);
    }
  }
}
