package minos.node.net;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the frames that are written during one iteration of the event loop, and sends them at
 * its end with one system call per connection; sends all other frames immediately.
 */
public final class FlushBatcher {
  private final Set<Transport> delayed = new LinkedHashSet<>();

  /** The thread that runs the current turn. */
  private volatile @Nullable Thread batchingThread;

  /** Runs one iteration of the event loop. */
  public void batch(Runnable turn) {
    batchingThread = Thread.currentThread();
    try {
      turn.run();
      batchingThread = null;
      delayed.forEach(Transport::flush);
    } finally {
      batchingThread = null;
      delayed.clear();
    }
  }

  /** Called when a frame was added to the outbox of this connection. */
  void frameAdded(Transport connection) {
    if (Thread.currentThread().equals(batchingThread)) {
      delayed.add(connection);
    } else {
      connection.flush();
    }
  }
}
