package minos.process.message;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code messages.jsonl}: a line for each message that is sent, and for each time that it
 * arrives or is lost. Uses a thread of its own.
 */
public final class MessageLog implements AutoCloseable {
  static final String FILE = "messages.jsonl";
  private static final int WAITING_MAX = 1 << 16;

  /** Waking the writer for each line would cost more than writing it. */
  private static final Duration BATCH = Duration.ofMillis(30);

  private static final ObjectWriter TREES =
      JSON.writer().without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

  private final Path folder;

  /** The lines that wait to be written; an empty element marks the end. */
  private final BlockingQueue<Optional<Line>> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  private final Thread writer;
  private volatile @Nullable IOException failure;

  /**
   * @param event {@code sent}, {@code arrived}, or why it was lost
   * @param message only for {@code sent}
   */
  private record Line(
      long id, long nanos, String event, String source, String target, @Nullable JsonNode message) {
    void write(JsonGenerator out) throws IOException {
      out.writeStartObject();
      if (event.equals("began") && message != null) {
        out.writeNumberField("time", nanos);
        out.writeStringField("wall", message.asText());
        out.writeEndObject();
        out.writeRaw('\n');
        return;
      }
      out.writeNumberField("id", id);
      out.writeNumberField("time", nanos);
      out.writeStringField("event", event);
      out.writeStringField("source", source);
      out.writeStringField("target", target);
      if (message != null) {
        out.writeFieldName("message");
        TREES.writeValue(out, message);
      }
      out.writeEndObject();
      out.writeRaw('\n');
    }
  }

  public MessageLog(Path folder) {
    this.folder = folder;
    this.writer = Thread.ofPlatform().daemon().name("message log").start(this::write);
  }

  /** Relates the times of this log to the clock of the machine. */
  public void began(long nanos, Instant wall) {
    put(Optional.of(new Line(0, nanos, "began", "", "", TextNode.valueOf(wall.toString()))));
  }

  public void sent(long id, long nanos, String source, String target, JsonNode message) {
    put(Optional.of(new Line(id, nanos, "sent", source, target, message)));
  }

  public void ended(long id, long nanos, String event, String source, String target) {
    put(Optional.of(new Line(id, nanos, event, source, target, null)));
  }

  private void put(Optional<Line> line) {
    try {
      waiting.put(line);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write() {
    try (JsonGenerator out = JSON.createGenerator(Files.newOutputStream(folder.resolve(FILE)))) {
      out.setRootValueSeparator(new SerializedString(""));
      for (Optional<Line> next = waiting.take(); next.isPresent(); next = waiting.take()) {
        next.get().write(out);
        if (waiting.isEmpty()) {
          Polling.pause(BATCH);
        }
      }
    } catch (IOException e) {
      failure = e;
      drain();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Discards all lines after an error, so that nobody waits; the error is reported by {@link
   * #copyTo}.
   */
  private void drain() {
    try {
      while (waiting.take().isPresent()) {}
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes all remaining lines. Idempotent. */
  @Override
  public void close() {
    if (!writer.isAlive()) {
      return;
    }
    put(Optional.empty());
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Copies the file, after it was closed.
   *
   * @throws IOException also if it could not be written
   */
  public void copyTo(Path target) throws IOException {
    IOException failed = failure;
    if (failed != null) {
      throw failed;
    }
    Files.copy(folder.resolve(FILE), target.resolve(FILE));
  }
}
