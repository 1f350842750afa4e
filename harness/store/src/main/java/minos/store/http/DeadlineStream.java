package minos.store.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import minos.time.RealTime;

/** Reads a response from a socket, with one time limit for all of it. */
final class DeadlineStream extends FilterInputStream {
  private static final long JUST_NANOS = 10_000_000;

  private final Socket socket;
  private final RealTime clock = new RealTime();
  private long deadlineNanos;
  private long readNanos;
  private boolean isInHeader;

  DeadlineStream(Socket socket) throws IOException {
    super(socket.getInputStream());
    this.socket = socket;
  }

  void expectHeaderWithin(Duration patience) {
    deadlineNanos = clock.nanos() + patience.toNanos();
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
    return clock.nanos() - readNanos < JUST_NANOS;
  }

  /** Whether neither data nor the end of the stream arrive; takes a millisecond. */
  boolean isSilent() {
    try {
      socket.setSoTimeout(1);
      int unused = in.read();
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException;
    }
  }

  /**
   * @throws EOFException within a header, which the parser would take for a whole one
   */
  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    socket.setSoTimeout((int) Math.max(1, (deadlineNanos - clock.nanos()) / 1_000_000));
    int count = in.read(bytes, from, length);
    readNanos = clock.nanos();
    if (count < 0 && isInHeader) {
      throw new EOFException("connection closed without an answer");
    }
    return count;
  }
}
