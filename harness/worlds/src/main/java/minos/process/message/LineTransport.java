package minos.process.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Sends each message as a line on standard input, and reads lines from standard output. */
final class LineTransport implements MessageTransport {
  private static final int WAITING_MAX = 100_000;

  private final MessageListener hearer;

  /** Messages to be written by another thread than the event loop; empty for the end. */
  private final BlockingQueue<Optional<ObjectNode>> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  private volatile boolean closed;

  LineTransport(String name, InputStream from, OutputStream to, MessageListener hearer) {
    this.hearer = hearer;
    Thread.ofPlatform().daemon().name(name + " output").start(() -> read(from));
    Thread.ofPlatform().daemon().name(name + " input").start(() -> write(to));
  }

  @Override
  public void send(ObjectNode message) {
    if (!closed && !waiting.offer(Optional.of(message))) {
      close();
      hearer.violated(
          "does not read its standard input: %,d messages are waiting".formatted(WAITING_MAX));
    }
  }

  private void write(OutputStream to) {
    try (to) {
      for (Optional<ObjectNode> next = waiting.take(); next.isPresent(); next = waiting.take()) {
        to.write(MessagingProgram.bytes(next.get()));
        to.write('\n');
        if (waiting.isEmpty()) {
          to.flush();
        }
      }
    } catch (IOException e) {
      close(); // The program has ended or closed its input, which is noticed elsewhere.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(InputStream from) {
    byte[] buffer = new byte[1 << 16];
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (from) {
      for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
        int begin = 0;
        for (int at = 0; at < count; at++) {
          if (buffer[at] == '\n') {
            line.write(buffer, begin, at - begin);
            begin = at + 1;
            say(line);
          }
        }
        line.write(buffer, begin, count - begin);
        if (from.available() == 0) {
          hearer.idle();
        }
        if (line.size() > LENGTH_MAX) {
          hearer.failed("wrote a line of more than %,d bytes".formatted(LENGTH_MAX));
          return;
        }
      }
    } catch (IOException e) {
      // The pipe is closed: the program has ended.
    }
  }

  private void say(ByteArrayOutputStream line) {
    if (line.size() > 0 && !closed) {
      hearer.received(line.toByteArray());
    }
    line.reset();
  }

  @Override
  public void close() {
    closed = true;
    waiting.clear();
    waiting.offer(Optional.empty());
  }
}
