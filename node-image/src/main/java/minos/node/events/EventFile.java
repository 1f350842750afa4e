package minos.node.events;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import minos.raft.NodeId;

/**
 * Appends events to a file as JSON lines on a dedicated thread, so that callers never block. If the
 * disk is too slow, lines are dropped; the next line's {@code "leftOut"} field counts them. A kill
 * loses the last few lines, and may truncate one.
 */
public final class EventFile implements Consumer<NodeEvent>, AutoCloseable {
  private static final int QUEUE_CAPACITY = 8192;
  private static final long CLOSE_WAIT_MILLIS = 1000;

  private final NodeId node;
  private final BufferedWriter writer;
  private final Consumer<String> log;
  private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final AtomicLong droppedLines = new AtomicLong();
  private final Thread thread;
  private volatile boolean closed;

  private EventFile(NodeId node, BufferedWriter writer, Consumer<String> log) {
    this.node = node;
    this.writer = writer;
    this.log = log;
    this.thread = Thread.ofPlatform().daemon().name(node + "-events").unstarted(this::run);
  }

  /**
   * Opens the file, creating it if necessary.
   *
   * @param log receives a line if the file can no longer be written
   */
  public static EventFile open(Path path, NodeId node, Consumer<String> log) throws IOException {
    BufferedWriter writer =
        Files.newBufferedWriter(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    EventFile events = new EventFile(node, writer, log);
    events.thread.start();
    return events;
  }

  @Override
  public void accept(NodeEvent event) {
    String line = event.toJson(System.currentTimeMillis(), System.nanoTime(), node);
    if (!queue.offer(line)) {
      droppedLines.incrementAndGet();
    }
  }

  /** Writes the queued lines; times out if the disk hangs. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    try {
      thread.join(CLOSE_WAIT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    List<String> lines = new ArrayList<>();
    try (writer) {
      while (!closed || !queue.isEmpty()) {
        awaitLines(lines);
        for (String line : lines) {
          writer.write(withDroppedCount(line));
          writer.write('\n');
        }
        writer.flush();
        lines.clear();
      }
    } catch (IOException e) {
      log.accept("event log stopped, cannot write: " + e);
    }
  }

  private void awaitLines(List<String> lines) {
    try {
      String first = closed ? queue.poll() : queue.poll(1, TimeUnit.HOURS);
      if (first != null) {
        lines.add(first);
        queue.drainTo(lines);
      }
    } catch (InterruptedException e) {
      // Closed: write the remaining lines.
    }
  }

  private String withDroppedCount(String line) {
    long count = droppedLines.getAndSet(0);
    if (count == 0) {
      return line;
    }
    String withoutClosingBrace = line.substring(0, line.length() - 1);
    return withoutClosingBrace + ",\"leftOut\":" + count + "}";
  }
}
