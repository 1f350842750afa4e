package minos.node.net;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/**
 * A connection with TLS, which the JDK offers only as blocking streams: one thread reads, another
 * writes.
 */
final class TlsTransport implements Transport {
  private final FrameStream stream;
  private final Outbox outbox;
  private final int maxFrameBytes;
  private final Receiver receiver;
  private final Runnable afterReads;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Thread reader = Thread.ofVirtual().unstarted(this::readLoop);
  private final Thread writer = Thread.ofVirtual().unstarted(this::writeLoop);

  /**
   * Creates the transport without starting it.
   *
   * @param afterReads runs when everything available has been read
   */
  TlsTransport(
      FrameStream stream,
      Outbox outbox,
      int maxFrameBytes,
      Receiver receiver,
      Runnable afterReads) {
    this.stream = stream;
    this.outbox = outbox;
    this.maxFrameBytes = maxFrameBytes;
    this.receiver = receiver;
    this.afterReads = afterReads;
  }

  @Override
  public void start() {
    reader.start();
    writer.start();
  }

  private void readLoop() {
    try {
      while (true) {
        if (!stream.hasWholeFrame()) {
          afterReads.run();
        }
        receiver.onFrame(stream.read(maxFrameBytes));
      }
    } catch (IOException e) {
      closeWith(e);
    } catch (RuntimeException e) {
      closeWith(Transport.wrapUnexpected(e));
    }
  }

  private void writeLoop() {
    try {
      while (!closed.get()) {
        List<Frame> frames = outbox.takeAll(/* timeoutNanos= */ TimeUnit.HOURS.toNanos(1));
        for (Frame frame : frames) {
          stream.write(frame);
        }
        stream.flush();
        receiver.onWritten(frames);
      }
    } catch (IOException e) {
      closeWith(e);
    } catch (InterruptedException e) {
      close();
    }
  }

  /** Does nothing, because the writer thread drains the outbox. */
  @Override
  public void flush() {}

  @Override
  public void close() {
    closeWith(new ClosedChannelException());
  }

  private void closeWith(IOException cause) {
    if (closed.compareAndSet(false, true)) {
      stream.close();
      writer.interrupt();
      receiver.onClosed(cause);
    }
  }
}
