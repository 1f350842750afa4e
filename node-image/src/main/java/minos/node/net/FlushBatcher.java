package minos.node.net;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Batches the frames of one event loop iteration into one system call per connection. Frames from
 * outside the loop are sent immediately.
 */
public final class FlushBatcher {
  private final Set<Transport> unflushed = new LinkedHashSet<>();

  /** The thread inside {@link #batch}, if any. */
  private volatile @Nullable Thread batchingThread;

  /** Runs one iteration of the event loop. */
  public void batch(Runnable iteration) {
    batchingThread = Thread.currentThread();
    try {
      iteration.run();
      batchingThread = null; // Frames added during the flushes are sent at once.
      unflushed.forEach(Transport::flush);
    } finally {
      batchingThread = null;
      unflushed.clear();
    }
  }

  /** Called when a frame was added to the outbox of this connection. */
  void frameAdded(Transport connection) {
    if (Thread.currentThread().equals(batchingThread)) {
      unflushed.add(connection);
    } else {
      connection.flush();
    }
  }
}
