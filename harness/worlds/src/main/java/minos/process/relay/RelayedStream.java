package minos.process.relay;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import minos.sighting.MarkScanner;
import minos.time.BlockingWork;
import minos.time.Time;

/** One direction of a relayed connection: delivers data in order, with delays. */
final class RelayedStream {
  private static final int CHUNK_BYTES = 1 << 14;

  /** The limit on bytes in transit. At the limit, the sender blocks. */
  private static final int CAPACITY_BYTES = 1 << 22;

  /**
   * How long a reset waits for earlier data to drain. Limited, since the receiver may never read
   * that data.
   */
  private static final long DRAIN_SECONDS = 5;

  private final TcpRelay relay;
  private final Time time;
  private final Endpoint from;
  private final Endpoint to;
  private final RelayedMessageLog log;
  private final RelayedMessageNamer namer = new RelayedMessageNamer();
  private final MarkScanner marks = new MarkScanner();
  private final DelayQueue<DelayedChunk> inTransit = new DelayQueue<>();
  private final Semaphore freeBytes = new Semaphore(CAPACITY_BYTES);

  /** One end of a connection, and the index of the node there. */
  static final class Endpoint {
    private final Socket socket;
    private final int node;

    /** Counted down when nothing more from this end will be delivered. */
    private final CountDownLatch drained = new CountDownLatch(1);

    private volatile boolean hasSentFin;

    /**
     * Set when a write to this end fails because it has sent a reset. The kernel reports a reset
     * only once, so later reads see a normal EOF.
     */
    private volatile boolean hasSentReset;

    Endpoint(Socket socket, int node) {
      this.socket = socket;
      this.node = node;
    }
  }

  private RelayedStream(
      TcpRelay relay, Time time, Endpoint from, Endpoint to, RelayedMessageLog log) {
    this.relay = relay;
    this.time = time;
    this.from = from;
    this.to = to;
    this.log = log;
  }

  /**
   * A chunk of the stream; empty bytes mark the end.
   *
   * @param messageId the {@link RelayedMessageLog} id of the message that starts in this chunk
   * @param isReset whether the stream ended with a reset
   */
  @SuppressWarnings("ArrayRecordComponent") // compared only by its time
  private record DelayedChunk(
      Time time, long dueNanos, byte[] bytes, boolean isReset, long messageId) implements Delayed {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - time.nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(dueNanos, ((DelayedChunk) other).dueNanos);
    }
  }

  static void startBothDirections(
      TcpRelay relay, Time time, Endpoint caller, Endpoint server, RelayedMessageLog log) {
    new RelayedStream(relay, time, caller, server, log).start();
    new RelayedStream(relay, time, server, caller, log).start();
  }

  private void start() {
    BlockingWork.start(this::readFromSender);
    Thread.ofVirtual().start(this::writeToReceiver);
  }

  private void readFromSender() {
    byte[] buffer = new byte[CHUNK_BYTES];
    long dueNanos = 0;
    try {
      InputStream in = from.socket.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        relay.beforeForwarding(from.node, /* isEof= */ false);
        long messageId = log.logSend(from.node, to.node, namer.describe(buffer, count));
        TcpRelay.Delivery delivery = relay.drawDelivery(from.node, to.node, count);
        if (delivery instanceof TcpRelay.Delivery.Lost) {
          log.logOutcome(messageId, from.node, to.node, "lost");
          from.drained.countDown();
          discardRest(in, buffer);
          return;
        }
        long delayNanos = delivery instanceof TcpRelay.Delivery.Delayed(long nanos) ? nanos : 0;
        long afterPreviousChunk = dueNanos + 1;
        dueNanos = Math.max(afterPreviousChunk, time.nanos() + delayNanos);
        DelayedChunk chunk =
            new DelayedChunk(
                time, dueNanos, Arrays.copyOf(buffer, count), /* isReset= */ false, messageId);
        if (delivery instanceof TcpRelay.Delivery.Held(CountDownLatch release)) {
          release.await();
        }
        // Fast path: handing every chunk to the writer thread would double the relay's cost.
        if (delayNanos == 0 && hasNothingInTransit()) {
          boolean hasCrossedLink = delivery instanceof TcpRelay.Delivery.Held;
          if (!deliver(chunk, hasCrossedLink)) {
            inTransit.add(endOfStream(dueNanos, /* isReset= */ true));
            return;
          }
        } else {
          freeBytes.acquire(count);
          inTransit.add(chunk);
        }
      }
      from.hasSentFin = true;
      inTransit.add(endOfStream(dueNanos, /* isReset= */ false));
    } catch (IOException e) {
      inTransit.add(endOfStream(dueNanos, /* isReset= */ true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean hasNothingInTransit() {
    return freeBytes.availablePermits() == CAPACITY_BYTES;
  }

  private DelayedChunk endOfStream(long lastDueNanos, boolean isReset) {
    relay.beforeForwarding(from.node, /* isEof= */ true);
    long endDueNanos = Math.max(lastDueNanos + 1, time.nanos());
    return new DelayedChunk(time, endDueNanos, new byte[0], isReset, RelayedMessageLog.NOT_LOGGED);
  }

  /** Discards the rest of the stream; the receiver never sees EOF. */
  private static void discardRest(InputStream in, byte[] buffer) {
    try {
      while (in.read(buffer) >= 0) {}
    } catch (IOException e) {
      // Errors are hidden from the receiver too.
    }
  }

  /**
   * Delivers the chunks as they become due. Resets both ends, unless the stream ends with a FIN.
   */
  private void writeToReceiver() {
    try {
      for (DelayedChunk next = inTransit.take(); !next.isReset; next = inTransit.take()) {
        boolean isEndOfStream = next.bytes.length == 0;
        if (isEndOfStream) {
          if (!from.hasSentReset && relay.awaitOpenLink(from.node, to.node)) {
            forwardFin();
            from.drained.countDown();
            return;
          }
          break;
        }
        if (!deliver(next, /* hasCrossedLink= */ false)) {
          break;
        }
        freeBytes.release(next.bytes.length);
      }
      relay.awaitOpenLink(from.node, to.node); // not even a reset passes a partition
    } catch (IOException e) {
      // The receiver has gone; the reset below notifies the sender.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    from.drained.countDown();
    freeBytes.release(CAPACITY_BYTES); // the reading thread may be waiting for capacity
    reset(from.socket);
    reset(to.socket);
    relay.close(from.socket, to.socket);
  }

  /**
   * Delivers a chunk, and returns false if the connection must be reset.
   *
   * @param hasCrossedLink whether the chunk had already crossed the link before a partition began
   */
  private boolean deliver(DelayedChunk chunk, boolean hasCrossedLink) throws InterruptedException {
    boolean isDelivered = hasCrossedLink || relay.awaitOpenLink(from.node, to.node);
    log.logOutcome(chunk.messageId, from.node, to.node, isDelivered ? "arrived" : "cut");
    if (isDelivered && !trySend(chunk.bytes)) {
      // The receiver has closed. Deliver its remaining data before forwarding the reset.
      from.drained.countDown();
      boolean unusedHasDrained = to.drained.await(DRAIN_SECONDS, TimeUnit.SECONDS);
      return false;
    }
    return isDelivered;
  }

  /** Returns false if the receiver has closed the connection. */
  private boolean trySend(byte[] bytes) {
    try {
      long nanos = log.beginDelivery(from.node, to.node);
      to.socket.getOutputStream().write(bytes);
      // A FIN may mean closed or half-closed. Only the peer's reaction to this write tells which.
      boolean hasReceiverClosed = to.hasSentFin && SocketDiagnostics.isDisconnected(to.socket);
      if (!hasReceiverClosed) {
        log.logMarks(nanos, from.node, to.node, marks, bytes);
      }
      return !hasReceiverClosed;
    } catch (IOException e) {
      to.hasSentReset = String.valueOf(e.getMessage()).contains("reset");
      return false;
    }
  }

  private void forwardFin() throws IOException {
    to.socket.shutdownOutput();
    if (from.socket.isOutputShutdown()) {
      relay.close(from.socket, to.socket); // Both directions have ended.
    }
  }

  /** Closes a connection with a reset. */
  static void reset(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
      socket.close();
    } catch (IOException e) {
      // It is closed already.
    }
  }
}
