package minos.node.net;

import java.io.IOException;
import java.util.List;
import minos.bytes.MalformedBytesException;
import minos.wire.Frame;

/**
 * An open connection, after the hello frame that identifies the caller. Sends the frames in its
 * {@link minos.wire.Outbox} without blocking, and passes incoming frames to its {@link Receiver}.
 */
interface Transport {
  /** Receives the frames of a connection. */
  interface Receiver {
    /**
     * Called when a frame has arrived; one at a time, in order.
     *
     * @throws IOException to close the connection
     */
    void onFrame(Frame frame) throws IOException;

    /** Called when these frames have been passed to the kernel, on any thread. */
    default void onWritten(List<Frame> frames) {}

    /** Called once when the connection is closed, on any thread. */
    void onClosed(IOException cause);
  }

  /** Converts a frame handler's runtime exception, so that a bug closes only this connection. */
  static MalformedBytesException wrapUnexpected(RuntimeException bug) {
    return new MalformedBytesException("internal error while handling a frame: " + bug);
  }

  /** Begins to read frames. */
  void start();

  /** Sends the frames in the outbox as soon as the other side accepts them; never blocks. */
  void flush();

  /** Closes the connection at once. */
  void close();
}
