package minos.node.net;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The connections that have not sent their hello frame yet. The whole handshake has a short
 * timeout. If too many connections are pending, the oldest is closed, so that new connections
 * always get a chance.
 */
final class PendingHandshakes {
  static final int MAX_CONNECTIONS = 1024;
  private static final long HELLO_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long CHECK_INTERVAL_MILLIS = 250;

  /** When each connection arrived, the oldest first. */
  private final LinkedHashMap<Socket, Long> arrivalNanos = new LinkedHashMap<>();

  private final Thread timeoutThread;

  PendingHandshakes(String name) {
    this.timeoutThread =
        Thread.ofPlatform().daemon().name(name + "-doorman").unstarted(this::evictLoop);
  }

  void start() {
    timeoutThread.start();
  }

  void close() throws InterruptedException {
    timeoutThread.interrupt();
    timeoutThread.join();
  }

  void add(Socket socket) {
    synchronized (arrivalNanos) {
      arrivalNanos.put(socket, System.nanoTime());
    }
    evictStaleOrExcess();
  }

  /** Stops tracking a connection whose handshake has succeeded or failed. */
  void remove(Socket socket) {
    synchronized (arrivalNanos) {
      arrivalNanos.remove(socket);
    }
  }

  private void evictLoop() {
    try {
      while (true) {
        Thread.sleep(CHECK_INTERVAL_MILLIS);
        evictStaleOrExcess();
      }
    } catch (InterruptedException e) {
      // Closed while waiting.
    }
  }

  /** Closes excess and timed-out connections. */
  private void evictStaleOrExcess() {
    List<Socket> evicted = new ArrayList<>();
    long nowNanos = System.nanoTime();
    synchronized (arrivalNanos) {
      while (arrivalNanos.size() > MAX_CONNECTIONS || hasOldestTimedOut(nowNanos)) {
        evicted.add(arrivalNanos.pollFirstEntry().getKey());
      }
    }
    evicted.forEach(PendingHandshakes::closeQuietly);
  }

  private boolean hasOldestTimedOut(long nowNanos) {
    return !arrivalNanos.isEmpty()
        && nowNanos - arrivalNanos.firstEntry().getValue() > HELLO_TIMEOUT_NANOS;
  }

  static void closeQuietly(Socket connection) {
    try {
      connection.close();
    } catch (IOException e) {
      // The socket is closed in any case.
    }
  }
}
