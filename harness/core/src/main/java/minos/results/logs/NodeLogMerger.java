package minos.results.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.LogArrivalTimes;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;

/**
 * Merges the logs of a run's nodes by time. A line has the time that the node wrote into it, unless
 * the node's clock was wrong: then it has the time at which it arrived, if that is known. A line
 * without any time belongs to the line before it.
 */
public final class NodeLogMerger {
  private static final int LENGTH_MAX = 300;

  /** The maximum number of lines from each log, since nobody reads more. */
  private static final int KEPT_MAX = 20_000;

  /** The files of a node that are no logs: see {@code nodes/} in docs/reference/results.md. */
  private static final Pattern NO_LOG = Pattern.compile(".*\\.times|events.*\\.jsonl.*");

  /** How much earlier than its arrival a line may have been written: programs buffer output. */
  private static final long BUFFERED_NANOS = 10_000_000_000L;

  private static final long CLOCKS_AGREE_NANOS = 50_000_000;

  private NodeLogMerger() {}

  /**
   * @param nanos since the run began
   */
  public record Line(long nanos, String node, String text) {}

  /**
   * The lines that are wanted.
   *
   * @param candidates a quick test of the text as it is in the file. Times are computed only for
   *     logs that have such a line
   * @param lines decides about each candidate, once and in the order of its log
   */
  public record Selection(Predicate<String> candidates, Predicate<Line> lines) {}

  /**
   * All lines with timestamps in this period.
   *
   * @param clocks of the nodes, where faults changed them
   * @param from nanoseconds since the run began, as is {@code to}
   * @return ordered by time; empty if the start of the run is unknown
   */
  public static List<Line> between(
      RunFolder folder, RunInfo info, ClockOffsetCorrection clocks, long from, long to)
      throws FileAccessException {
    return lines(
        folder,
        info,
        clocks,
        new Selection(text -> true, line -> line.nanos() >= from && line.nanos() <= to));
  }

  /** All lines that are wanted; see {@link #between}. */
  static List<Line> lines(
      RunFolder folder, RunInfo info, ClockOffsetCorrection clocks, Selection wanted)
      throws FileAccessException {
    return read(folder, info, clocks, wanted, false).stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Line::nanos)) // stable
        .toList();
  }

  /**
   * The wanted lines of each log as the node wrote them, in full length, with their timestamps and
   * in their order; empty if the start of the run is unknown.
   */
  public static List<List<Line>> wholeLogs(
      RunFolder folder, RunInfo info, ClockOffsetCorrection clocks, Selection wanted)
      throws FileAccessException {
    return read(folder, info, clocks, wanted, true);
  }

  private static List<List<Line>> read(
      RunFolder folder,
      RunInfo info,
      ClockOffsetCorrection clocks,
      Selection wanted,
      boolean isWhole)
      throws FileAccessException {
    Optional<Instant> began = NodeEventReader.began(info);
    List<List<Line>> logs = new ArrayList<>();
    if (began.isPresent()) {
      boolean simulated = info.test().isSimulated();
      for (String node : info.test().nodeNames()) {
        for (Path file : logs(folder.nodes().resolve(node))) {
          try {
            logs.add(
                new Log(
                        node,
                        simulated,
                        began.get(),
                        NodeEventReader.machineOffset(info, node),
                        clocks,
                        wanted,
                        isWhole)
                    .read(file));
          } catch (IOException e) {
            throw FileAccessException.reading(file, e);
          }
        }
      }
    }
    return logs;
  }

  private static List<Path> logs(Path node) throws FileAccessException {
    if (!Files.isDirectory(node)) {
      return List.of();
    }
    try {
      return Folders.files(node).stream()
          .filter(file -> !NO_LOG.matcher(file.getFileName().toString()).matches())
          .toList();
    } catch (IOException e) {
      throw FileAccessException.reading(node, e);
    }
  }

  /** One log of a node. */
  private static final class Log {
    private final String node;
    private final boolean simulated;
    private final long beganNanos;

    /** The start of the run by the clock of the node's machine. */
    private final Instant beganThere;

    private final ClockOffsetCorrection clocks;

    private final Selection wanted;
    private final boolean isWhole;
    private final List<Line> found = new ArrayList<>();

    /** The time of the last line, in nanoseconds since the run began. */
    private long last = Long.MIN_VALUE / 2;

    private OptionalLong lastArrival = OptionalLong.empty();

    Log(
        String node,
        boolean simulated,
        Instant began,
        Duration offset,
        ClockOffsetCorrection clocks,
        Selection wanted,
        boolean isWhole) {
      this.node = node;
      this.simulated = simulated;
      this.beganNanos = Duration.between(Instant.EPOCH, began).toNanos();
      this.beganThere = began.plus(offset);
      this.clocks = clocks;

      this.wanted = wanted;
      this.isWhole = isWhole;
    }

    List<Line> read(Path file) throws IOException {
      if (!hasCandidate(file)) {
        return found;
      }
      LogArrivalTimes arrivals = LogArrivalTimes.of(file);
      try (LogLineReader in = new LogLineReader(file)) {
        for (String line = in.next(); line != null && !isFull(); line = in.next()) {
          Optional<LogTimestamp> written =
              simulated ? LogTimestamp.ofSimulation(line) : LogTimestamp.of(line, beganThere);
          OptionalLong arrival = arrival(arrivals.microsAt(in.position()));
          String text = line;
          if (written.isPresent() && isRight(written.get(), arrival)) {
            last = clocks.corrected(node, written.get().nanos(), last);
            text = isWhole ? line : written.get().text();
          } else {
            // The lines of a stack trace arrive together, and after the time of the first one.
            last = arrival.equals(lastArrival) ? last : arrival.orElse(last);
          }
          lastArrival = arrival;
          if (wanted.candidates().test(line)) {
            add(text);
          }
        }
      }
      return found;
    }

    private boolean hasCandidate(Path file) throws IOException {
      try (LogLineReader in = new LogLineReader(file)) {
        String line = in.next();
        while (line != null && !wanted.candidates().test(line)) {
          line = in.next();
        }
        return line != null;
      }
    }

    private boolean isFull() {
      return !isWhole && found.size() >= KEPT_MAX;
    }

    private OptionalLong arrival(OptionalLong micros) {
      return micros.isEmpty() ? micros : OptionalLong.of(micros.getAsLong() * 1_000 - beganNanos);
    }

    /**
     * Whether to use the time that the node wrote, rather than the time at which the line arrived.
     */
    private boolean isRight(LogTimestamp written, OptionalLong arrival) {
      if (arrival.isEmpty()) {
        return true;
      }
      long late = arrival.getAsLong() - written.nanos();
      return written.exact()
          && clocks.isRight(node, arrival.getAsLong())
          && late > -CLOCKS_AGREE_NANOS
          && late < BUFFERED_NANOS;
    }

    private void add(String text) {
      String shown =
          !isWhole && text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "…" : text;
      Line line = new Line(last, node, shown);
      if (wanted.lines().test(line)) {
        found.add(line);
      }
    }
  }
}
