package minos.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import minos.cluster.AnswerBuffer;
import minos.cluster.UnreadableAnswerException;

/** A running client program: reads a line for each request, and writes a line for each result. */
public final class ClientProgram implements AutoCloseable {
  private static final int PART_BYTES = 1 << 13;

  private final ProcessTree process;
  private final Listener listener;
  private volatile boolean closed;

  /** Receives the output and the end of the program, on a thread of its own. */
  public interface Listener {
    void received(String line);

    /**
     * Called once when the program has ended, unless Minos ended it.
     *
     * @param how such as {@code exited with code 1}
     */
    void ended(String how);

    /** Called before {@link #ended} if the program is ended for a line that is too long. */
    default void overflowed(String how) {}
  }

  ClientProgram(String name, ProcessTree process, Listener listener) {
    this.process = process;
    this.listener = listener;
    Thread.ofPlatform().daemon().name(name + " output").start(this::read);
  }

  /**
   * Writes a line to its standard input. Does not block, since a client has only one open request.
   * If the program has ended, the listener is notified.
   */
  public void send(String line) {
    try {
      process.input().write((line + "\n").getBytes(StandardCharsets.UTF_8));
      process.input().flush();
    } catch (IOException e) {
      // The pipe is closed: the reader sees the end.
    }
  }

  private void read() {
    try (InputStream output = process.output();
        AnswerBuffer line = new AnswerBuffer()) {
      byte[] part = new byte[PART_BYTES];
      for (int length = output.read(part); length >= 0 && !closed; length = output.read(part)) {
        int from = 0;
        for (int at = 0; at < length; at++) {
          if (part[at] == '\n') {
            line.add(part, from, at - from);
            listener.received(line.take());
            from = at + 1;
          }
        }
        line.add(part, from, length - from);
      }
    } catch (UnreadableAnswerException e) {
      String how = "wrote a line that Minos cannot check: " + e.getMessage();
      listener.overflowed(how);
      end(how);
      return;
    } catch (IOException e) {
      // As if it had ended its output.
    }
    end(process.awaitFate());
  }

  private void end(String how) {
    if (!closed) {
      close();
      listener.ended(how);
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
