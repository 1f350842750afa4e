package minos.node.net;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/**
 * Serves all non-TLS connections on one selector thread. A connection costs a few hundred bytes,
 * and frames reach the event loop without a thread handoff.
 */
public final class Reactor implements Closeable {
  private static final int BUFFER_BYTES = 256 << 10;
  private static final long IDLE_CHECK_MILLIS = 200;

  private final Selector selector;
  private final Runnable afterReads;
  private final Consumer<Throwable> onFatal;
  private final Thread thread;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final Queue<PlaintextTransport> unregisteredTransports = new ConcurrentLinkedQueue<>();
  private long lastIdleCheckNanos = System.nanoTime();
  private volatile boolean closing;

  /**
   * Creates the reactor without starting it.
   *
   * @param afterReads runs when everything available has been read
   * @param onFatal receives the cause if the reactor fails
   */
  public Reactor(String name, Runnable afterReads, Consumer<Throwable> onFatal) throws IOException {
    this.selector = Selector.open();
    this.afterReads = afterReads;
    this.onFatal = onFatal;
    this.thread = Thread.ofPlatform().name(name + "-reactor").daemon().unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  /**
   * Takes over a connection, which receives nothing until {@link Transport#start} is called.
   *
   * @param stream owned by the transport from now on
   * @param maxFrameBytes longest frame to accept
   * @param idleTimeoutMillis closes the connection after this long without input
   */
  Transport newTransport(
      FrameStream stream,
      Outbox outbox,
      int maxFrameBytes,
      int idleTimeoutMillis,
      Transport.Receiver receiver)
      throws IOException {
    boolean usesTls = stream.channel().isEmpty();
    if (usesTls) {
      stream.setReadTimeout(idleTimeoutMillis);
      return new TlsTransport(stream, outbox, maxFrameBytes, receiver, afterReads);
    }
    long idleTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(idleTimeoutMillis);
    return new PlaintextTransport(this, stream, outbox, maxFrameBytes, idleTimeoutNanos, receiver);
  }

  /** Adds a connection; any thread may call this. */
  void add(PlaintextTransport transport) {
    unregisteredTransports.add(transport);
    selector.wakeup();
  }

  /** Wakes the selector thread, so that it notices a closed connection or a partial write. */
  void wakeUp() {
    selector.wakeup();
  }

  private void run() {
    try (selector) {
      while (!closing) {
        int unusedKeyCount =
            selector.select(key -> attachedTransport(key).onReady(buffer), IDLE_CHECK_MILLIS);
        registerAdded();
        afterReads.run();
        closeIdleConnections();
      }
      registerAdded(); // so that the last connections are closed, too
      for (SelectionKey key : selector.keys()) {
        attachedTransport(key).close();
      }
    } catch (IOException | RuntimeException | Error e) {
      onFatal.accept(e);
    }
  }

  private void registerAdded() {
    while (!unregisteredTransports.isEmpty()) {
      unregisteredTransports.remove().register(selector);
    }
  }

  private static PlaintextTransport attachedTransport(SelectionKey key) {
    return (PlaintextTransport) key.attachment();
  }

  /** Closes connections that have been silent for too long. */
  private void closeIdleConnections() {
    long now = System.nanoTime();
    if (now - lastIdleCheckNanos > TimeUnit.MILLISECONDS.toNanos(IDLE_CHECK_MILLIS)) {
      lastIdleCheckNanos = now;
      for (SelectionKey key : selector.keys()) {
        attachedTransport(key).closeIfIdle(now);
      }
    }
  }

  /** Closes all connections. */
  @Override
  public void close() throws IOException {
    closing = true;
    selector.wakeup();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    selector.close();
  }
}
