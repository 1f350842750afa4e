package minos.store.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import minos.time.RealTime;

/** A socket input stream with one deadline for the whole response. */
final class DeadlineStream extends FilterInputStream {
  private static final long RECENT_READ_NANOS = 10_000_000;

  private final Socket socket;
  private final RealTime clock = new RealTime();
  private long deadlineNanos;
  private long lastReadNanos;
  private boolean isInHeader;

  DeadlineStream(Socket socket) throws IOException {
    super(socket.getInputStream());
    this.socket = socket;
  }

  void expectHeaderWithin(Duration timeout) {
    deadlineNanos = clock.nanos() + timeout.toNanos();
    isInHeader = true;
  }

  void expectBody() {
    isInHeader = false;
  }

  void expectEndlessBody() {
    deadlineNanos = clock.nanos() + Duration.ofDays(1).toNanos();
    isInHeader = false;
  }

  boolean hasJustRead() {
    return clock.nanos() - lastReadNanos < RECENT_READ_NANOS;
  }

  /** Whether the connection is open and idle: a 1 ms read times out, with neither data nor EOF. */
  boolean isOpenAndIdle() {
    try {
      socket.setSoTimeout(1);
      int unused = in.read();
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException;
    }
  }

  /**
   * Reads with the time that is left until the deadline.
   *
   * @throws EOFException if the stream ends within a header, which the parser would mistake for a
   *     complete header
   */
  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    // Comparing the time of the last read, not the current time, allows one read past the
    // deadline, in case Minos itself was slow.
    if (lastReadNanos > deadlineNanos) {
      throw new SocketTimeoutException("Read timed out");
    }
    long millisLeft = (deadlineNanos - clock.nanos()) / 1_000_000;
    socket.setSoTimeout((int) Math.max(1, millisLeft));
    int count = in.read(bytes, from, length);
    lastReadNanos = clock.nanos();
    if (count < 0 && isInHeader) {
      throw new EOFException("connection closed without an answer");
    }
    return count;
  }
}
