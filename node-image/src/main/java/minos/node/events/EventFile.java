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
 * Appends events to a file as JSON lines, on a thread of its own, so that adding one never blocks.
 * If the file is too slow, lines are left out, and the next line says how many ({@code "leftOut"}).
 * Every line is complete; a killed process loses its last few.
 */
public final class EventFile implements Consumer<NodeEvent>, AutoCloseable {
  private static final int WAITING_MAX = 8192;
  private static final long CLOSE_MILLIS = 1000;

  private final NodeId node;
  private final BufferedWriter file;
  private final Consumer<String> log;
  private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final AtomicLong droppedLines = new AtomicLong();
  private final Thread thread;
  private volatile boolean closed;

  private EventFile(NodeId node, BufferedWriter file, Consumer<String> log) {
    this.node = node;
    this.file = file;
    this.log = log;
    this.thread = Thread.ofPlatform().daemon().name(node + "-events").unstarted(this::run);
  }

  /**
   * Opens the file, and creates it if necessary.
   *
   * @param log takes one line if the file can no longer be written
   */
  public static EventFile open(Path path, NodeId node, Consumer<String> log) throws IOException {
    BufferedWriter file =
        Files.newBufferedWriter(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    EventFile events = new EventFile(node, file, log);
    events.thread.start();
    return events;
  }

  @Override
  public void accept(NodeEvent event) {
    String line = event.toJson(System.currentTimeMillis(), System.nanoTime(), node);
    if (!waiting.offer(line)) {
      droppedLines.incrementAndGet();
    }
  }

  /** Writes the waiting lines, but gives up soon if the disk hangs. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    try {
      thread.join(CLOSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    List<String> lines = new ArrayList<>();
    try (file) {
      while (!closed || !waiting.isEmpty()) {
        awaitLines(lines);
        for (String line : lines) {
          file.write(withDroppedCount(line));
          file.write('\n');
        }
        file.flush();
        lines.clear();
      }
    } catch (IOException e) {
      log.accept("event log stopped, cannot write: " + e);
    }
  }

  private void awaitLines(List<String> lines) {
    try {
      String first = closed ? waiting.poll() : waiting.poll(1, TimeUnit.HOURS);
      if (first != null) {
        lines.add(first);
        waiting.drainTo(lines);
      }
    } catch (InterruptedException e) {
      // Closed: write the remaining lines.
    }
  }

  private String withDroppedCount(String line) {
    long count = droppedLines.getAndSet(0);
    return count == 0 ? line : line.substring(0, line.length() - 1) + ",\"leftOut\":" + count + "}";
  }
}
