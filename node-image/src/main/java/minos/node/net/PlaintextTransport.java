package minos.node.net;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import minos.wire.Frame;
import minos.wire.FrameAssembler;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * A connection without TLS, read by the {@link Reactor}. A thread that sends a frame writes it to
 * the socket itself; the reactor finishes partial writes.
 */
final class PlaintextTransport implements Transport {
  /** Size limit for frames encoded into one buffer. */
  private static final int CHUNK_BYTES = 256 << 10;

  private final Reactor reactor;
  private final FrameStream stream;
  private final SocketChannel channel;
  private final Outbox outbox;
  private final Receiver receiver;
  private final FrameAssembler assembler;
  private final long idleTimeoutNanos;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile long lastReadNanos = System.nanoTime();
  private volatile @Nullable SelectionKey key;

  private final ReentrantLock writeLock = new ReentrantLock();

  /**
   * The encoded bytes that the kernel has not accepted yet; {@link #writeLock} guards this field
   * and the next two.
   */
  private ByteBuffer unsentBytes = ByteBuffer.allocate(0);

  private List<Frame> framesBeingWritten = List.of();
  private boolean awaitsWritable;

  PlaintextTransport(
      Reactor reactor,
      FrameStream stream,
      Outbox outbox,
      int maxFrameBytes,
      long idleTimeoutNanos,
      Receiver receiver)
      throws IOException {
    this.reactor = reactor;
    this.stream = stream;
    this.channel = stream.channel().orElseThrow();
    this.outbox = outbox;
    this.receiver = receiver;
    this.assembler = stream.newAssembler(maxFrameBytes);
    this.idleTimeoutNanos = idleTimeoutNanos;
    channel.configureBlocking(false);
  }

  @Override
  public void start() {
    reactor.add(this);
  }

  // Methods that run on the reactor's thread

  void register(Selector selector) {
    try {
      key = channel.register(selector, SelectionKey.OP_READ, this);
      decodeFrames(stream.bufferedBytes()); // what was read ahead during the handshake
      flush();
    } catch (IOException | CancelledKeyException e) {
      closeWith(e instanceof IOException io ? io : new ClosedChannelException());
    }
  }

  /** Reads or writes when the selector reports readiness. */
  void onReady(ByteBuffer buffer) {
    try {
      SelectionKey selectionKey = key;
      if (selectionKey != null && selectionKey.isReadable()) {
        read(buffer);
      }
      if (selectionKey != null && selectionKey.isWritable()) {
        resumeWriting(selectionKey);
      }
    } catch (CancelledKeyException e) {
      closeWith(new ClosedChannelException());
    } catch (IOException e) {
      closeWith(e);
    }
  }

  private void resumeWriting(SelectionKey selectionKey) {
    writeLock.lock();
    try {
      awaitsWritable = false;
      selectionKey.interestOps(SelectionKey.OP_READ);
    } finally {
      writeLock.unlock();
    }
    flush();
  }

  private void read(ByteBuffer buffer) throws IOException {
    buffer.clear();
    if (channel.read(buffer) < 0) {
      throw new EOFException("connection ended");
    }
    lastReadNanos = System.nanoTime();
    decodeFrames(buffer.flip());
  }

  private void decodeFrames(ByteBuffer bytes) throws IOException {
    try {
      assembler.accept(bytes, receiver::onFrame);
    } catch (RuntimeException e) {
      throw Transport.wrapUnexpected(e);
    }
  }

  void closeIfIdle(long now) {
    if (now - lastReadNanos > idleTimeoutNanos) {
      closeWith(new SocketTimeoutException("no data received for too long"));
    }
  }

  // Methods that run on any thread

  @Override
  public void flush() {
    SelectionKey selectionKey = key;
    if (selectionKey == null) {
      return; // not registered yet; the reactor will flush it
    }
    List<Frame> written = new ArrayList<>();
    try {
      writeLock.lock();
      try {
        write(selectionKey, written);
      } finally {
        writeLock.unlock();
      }
    } catch (IOException e) {
      closeWith(e);
    } catch (CancelledKeyException e) {
      closeWith(new ClosedChannelException());
    }
    receiver.onWritten(written);
  }

  /**
   * Writes frames until the outbox is empty or the socket accepts no more.
   *
   * @param written collects the frames that were passed to the kernel completely
   */
  private void write(SelectionKey selectionKey, List<Frame> written) throws IOException {
    while (!awaitsWritable) {
      if (!unsentBytes.hasRemaining()) {
        written.addAll(framesBeingWritten);
        framesBeingWritten = outbox.poll(CHUNK_BYTES);
        if (framesBeingWritten.isEmpty()) {
          return;
        }
        unsentBytes = stream.encode(framesBeingWritten);
      }
      channel.write(unsentBytes);
      if (unsentBytes.hasRemaining()) {
        awaitsWritable = true;
        selectionKey.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        reactor.wakeUp();
      }
    }
  }

  @Override
  public void close() {
    closeWith(new ClosedChannelException());
  }

  private void closeWith(IOException cause) {
    if (closed.compareAndSet(false, true)) {
      stream.close();
      reactor.wakeUp(); // the selector releases the closed socket at its next select
      receiver.onClosed(cause);
    }
  }
}
