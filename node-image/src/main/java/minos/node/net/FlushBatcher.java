package minos.node.net;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the frames that are written during one iteration of the event loop, and sends them at
 * its end with one system call per connection; sends all other frames immediately.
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
      batchingThread = null;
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
