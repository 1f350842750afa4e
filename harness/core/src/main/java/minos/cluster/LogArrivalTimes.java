package minos.cluster;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Records when each chunk of a log arrived, on this machine's clock. The log's own timestamps may
 * be missing, or skewed by a clock fault. Stored next to the log, one line per append: {@code
 * <epoch microseconds> <bytes so far>}.
 */
public final class LogArrivalTimes {
  private static final String SUFFIX = ".times";

  /** Maps each log size in bytes to when it was reached, in epoch microseconds. */
  private final NavigableMap<Long, Long> microsBySize = new TreeMap<>();

  private LogArrivalTimes() {}

  /** The file with the arrival times of a log. */
  public static Path timesFile(Path log) {
    return log.resolveSibling(log.getFileName() + SUFFIX);
  }

  /** Reads the arrival times of a log; empty if they were not recorded. */
  public static LogArrivalTimes read(Path log) throws IOException {
    LogArrivalTimes times = new LogArrivalTimes();
    if (Files.exists(timesFile(log))) {
      for (String line : Files.readAllLines(timesFile(log), StandardCharsets.US_ASCII)) {
        String[] fields = line.split(" ", 2);
        try {
          long size = Long.parseLong(fields[1]);
          long micros = Long.parseLong(fields[0]);
          times.microsBySize.put(size, micros);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
          break; // The last line is incomplete.
        }
      }
    }
    return times;
  }

  /**
   * When the log reached this size, in epoch microseconds.
   *
   * @param size the byte offset of the end of a line
   */
  public OptionalLong microsAt(long size) {
    var entry = microsBySize.ceilingEntry(size);
    return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.getValue());
  }

  /** Writes the arrival times of a log that grows. */
  public static final class Recorder implements AutoCloseable {
    private final BufferedWriter out;
    private long size;
    private long lastMicros;

    /**
     * Creates the file of arrival times beside a log.
     *
     * @param log the log file, which need not exist
     */
    public Recorder(Path log) throws IOException {
      out = Files.newBufferedWriter(timesFile(log), StandardCharsets.US_ASCII);
    }

    /** Records that the log has reached this size; does nothing if it has not grown. */
    public void recordSize(long bytes, Instant time) throws IOException {
      if (bytes > size) {
        size = bytes;
        // Times may come from several container engines and threads; keep them monotonic.
        lastMicros = Math.max(lastMicros, ChronoUnit.MICROS.between(Instant.EPOCH, time));
        out.write(lastMicros + " " + size + "\n");
      }
    }

    public void flush() throws IOException {
      out.flush();
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }
}
