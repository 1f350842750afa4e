package minos.process.message;

import static minos.json.JsonTrees.JSON;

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
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;

/** Writes {@code messages.jsonl} on a dedicated thread, with one line per send, arrival or loss. */
public final class MessageLog implements AutoCloseable {
  static final String FILE = "messages.jsonl";
  private static final int QUEUE_CAPACITY = 1 << 16;

  /** Waking the writer for each line would cost more than writing it. */
  private static final Duration BATCH_INTERVAL = Duration.ofMillis(30);

  private static final ObjectWriter LINE_WRITER =
      JSON.writer()
          .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
          .withRootValueSeparator("");

  private static final Optional<Line> END_OF_LOG = Optional.empty();

  private final Path folder;

  /** The lines that wait to be written, and finally {@link #END_OF_LOG}. */
  private final BlockingQueue<Optional<Line>> pendingLines =
      new ArrayBlockingQueue<>(QUEUE_CAPACITY);

  private final Thread writer;
  private volatile @Nullable IOException failure;

  /** A line of the log; the record components are its JSON fields. */
  private sealed interface Line {}

  private record StartLine(long time, String wall) implements Line {}

  private record SendLine(
      long id, long time, String event, String source, String target, JsonNode message)
      implements Line {}

  /**
   * The arrival or loss of a message.
   *
   * @param event {@code arrived}, or why the message was lost
   */
  private record OutcomeLine(long id, long time, String event, String source, String target)
      implements Line {}

  public MessageLog(Path folder) {
    this.folder = folder;
    this.writer = Thread.ofPlatform().daemon().name("message log").start(this::write);
  }

  /** Logs the wall-clock time that corresponds to {@code nanos}. */
  public void logStart(long nanos, Instant wall) {
    put(Optional.of(new StartLine(nanos, wall.toString())));
  }

  public void logSend(long id, long nanos, String source, String target, JsonNode message) {
    put(Optional.of(new SendLine(id, nanos, "sent", source, target, message)));
  }

  public void logOutcome(long id, long nanos, String event, String source, String target) {
    put(Optional.of(new OutcomeLine(id, nanos, event, source, target)));
  }

  private void put(Optional<Line> line) {
    try {
      pendingLines.put(line);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write() {
    boolean hasTakenAllLines = false;
    try (JsonGenerator out =
        LINE_WRITER.createGenerator(Files.newOutputStream(folder.resolve(FILE)))) {
      for (Optional<Line> next = pendingLines.take();
          next.isPresent();
          next = pendingLines.take()) {
        LINE_WRITER.writeValue(out, next.get());
        out.writeRaw('\n');
        if (pendingLines.isEmpty()) {
          Polling.pause(BATCH_INTERVAL);
        }
      }
      hasTakenAllLines = true;
    } catch (IOException | JacksonException e) {
      failure = e instanceof IOException own ? own : new IOException(e.getMessage(), e);
      if (!hasTakenAllLines) {
        discardRemainingLines();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Discards all lines after a write error, so that callers do not block. {@link #copyTo} reports
   * the error.
   */
  private void discardRemainingLines() {
    try {
      while (pendingLines.take().isPresent()) {}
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
    put(END_OF_LOG);
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Copies the closed log file.
   *
   * @throws IOException if the copy or an earlier write failed
   */
  public void copyTo(Path target) throws IOException {
    IOException error = failure;
    if (error != null) {
      throw error;
    }
    Files.copy(folder.resolve(FILE), target.resolve(FILE));
  }
}
