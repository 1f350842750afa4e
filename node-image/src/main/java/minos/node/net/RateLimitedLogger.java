package minos.node.net;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A log that clients and peers cannot flood: writes at most ten lines per second, and later reports
 * how many it omitted.
 */
final class RateLimitedLogger implements Consumer<String> {
  private static final int LINES_PER_WINDOW = 10;
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Consumer<String> log;
  private long windowStart = System.nanoTime();
  private int loggedLines;
  private long omittedLines;

  RateLimitedLogger(Consumer<String> log) {
    this.log = log;
  }

  @Override
  public synchronized void accept(String line) {
    long now = System.nanoTime();
    if (now - windowStart > WINDOW_NANOS) {
      windowStart = now;
      loggedLines = 0;
      if (omittedLines > 0) {
        log.accept("omitted " + omittedLines + " more lines");
        omittedLines = 0;
      }
    }
    if (loggedLines < LINES_PER_WINDOW) {
      loggedLines++;
      log.accept(line);
    } else {
      omittedLines++;
    }
  }
}
