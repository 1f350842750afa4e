package minos.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import minos.cluster.AnswerBuffer;
import minos.cluster.UnreadableAnswerException;

/** A running client program: reads a line for each request, and writes a line for each result. */
public final class ClientProgram implements AutoCloseable {
  private static final int CHUNK_BYTES = 1 << 13;

  private final ProcessTree process;
  private final Listener listener;
  private volatile boolean closed;

  /** Receives the program's output and exit, on a dedicated thread. */
  public interface Listener {
    void onLine(String line);

    /**
     * Called once when the program has ended, unless Minos ended it.
     *
     * @param reason the reason, such as {@code exited with code 1}
     */
    void onExit(String reason);

    /** Called before {@link #onExit} if the program is killed for an overlong line. */
    default void onLineTooLong(String reason) {}
  }

  ClientProgram(String name, ProcessTree process, Listener listener) {
    this.process = process;
    this.listener = listener;
    Thread.ofPlatform().daemon().name(name + " output").start(this::readOutput);
  }

  /**
   * Writes a line to the program's stdin. Does not block, since a client has at most one request in
   * flight. If the program has exited, the listener is notified.
   */
  public void send(String line) {
    try {
      process.stdin().write((line + "\n").getBytes(StandardCharsets.UTF_8));
      process.stdin().flush();
    } catch (IOException e) {
      // The pipe is closed; the reader sees EOF.
    }
  }

  private void readOutput() {
    try (InputStream output = process.stdout();
        AnswerBuffer line = new AnswerBuffer()) {
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int length = output.read(chunk); length >= 0 && !closed; length = output.read(chunk)) {
        int lineStart = 0;
        for (int i = 0; i < length; i++) {
          if (chunk[i] == '\n') {
            line.add(chunk, lineStart, i - lineStart);
            listener.onLine(line.drain());
            lineStart = i + 1;
          }
        }
        line.add(chunk, lineStart, length - lineStart);
      }
    } catch (UnreadableAnswerException e) {
      String reason = "wrote a line that Minos cannot check: " + e.getMessage();
      listener.onLineTooLong(reason);
      closeAndReportExit(reason);
      return;
    } catch (IOException e) {
      // Treated as the end of the output.
    }
    closeAndReportExit(process.awaitExitStatus());
  }

  private void closeAndReportExit(String reason) {
    if (!closed) {
      close();
      listener.onExit(reason);
    }
  }

  boolean hasEnded() {
    return process.state().isGone();
  }

  /** Kills the program and all its child processes. */
  @Override
  public void close() {
    closed = true;
    process.destroy();
  }
}
