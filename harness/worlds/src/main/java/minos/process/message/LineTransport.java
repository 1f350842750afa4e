package minos.process.message;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import tools.jackson.databind.node.ObjectNode;

/** Exchanges messages with a program as lines on its standard input and output. */
final class LineTransport implements MessageTransport {
  private static final int QUEUE_CAPACITY = 100_000;

  private final MessageListener listener;

  /**
   * Messages for the writer thread, so that the event loop never blocks on a write; an empty
   * element marks the end.
   */
  private final BlockingQueue<Optional<ObjectNode>> sendQueue =
      new ArrayBlockingQueue<>(QUEUE_CAPACITY);

  private volatile boolean closed;

  LineTransport(String name, InputStream stdout, OutputStream stdin, MessageListener listener) {
    this.listener = listener;
    Thread.ofPlatform().daemon().name(name + " output").start(() -> read(stdout));
    Thread.ofPlatform().daemon().name(name + " input").start(() -> write(stdin));
  }

  @Override
  public void send(ObjectNode message) {
    if (!closed && !sendQueue.offer(Optional.of(message))) {
      close();
      listener.onViolation(
          "does not read its standard input: %,d messages are waiting".formatted(QUEUE_CAPACITY));
    }
  }

  private void write(OutputStream stdin) {
    try (stdin) {
      for (Optional<ObjectNode> next = sendQueue.take();
          next.isPresent();
          next = sendQueue.take()) {
        stdin.write(MessagingProgram.toJsonBytes(next.get()));
        stdin.write('\n');
        if (sendQueue.isEmpty()) {
          stdin.flush();
        }
      }
    } catch (IOException e) {
      close(); // The program has ended or closed its input, which is noticed elsewhere.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(InputStream stdout) {
    byte[] buffer = new byte[1 << 16];
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (stdout) {
      for (int count = stdout.read(buffer); count >= 0; count = stdout.read(buffer)) {
        int lineStart = 0;
        for (int i = 0; i < count; i++) {
          if (buffer[i] == '\n') {
            line.write(buffer, lineStart, i - lineStart);
            lineStart = i + 1;
            deliverLine(line);
          }
        }
        line.write(buffer, lineStart, count - lineStart);
        if (stdout.available() == 0) {
          listener.onIdle();
        }
        if (line.size() > MAX_MESSAGE_BYTES) {
          listener.onFatalError("wrote a line of more than %,d bytes".formatted(MAX_MESSAGE_BYTES));
          return;
        }
      }
    } catch (IOException e) {
      // The pipe is closed: the program has ended.
    }
  }

  private void deliverLine(ByteArrayOutputStream line) {
    if (line.size() > 0 && !closed) {
      listener.onMessage(line.toByteArray());
    }
    line.reset();
  }

  @Override
  public void close() {
    closed = true;
    sendQueue.clear();
    sendQueue.offer(Optional.empty());
  }
}
