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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.LogArrivalTimes;
import minos.cluster.NodeClock;
import minos.cluster.Traced;
import minos.history.History;
import minos.json.JsonTrees;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import tools.jackson.databind.JsonNode;

/**
 * Reads the logs and events of a run's nodes. Times are relative to the run's start; without a
 * start time, nothing is returned.
 *
 * <p>A line's arrival time is when Minos received it. A line is dated by the timestamp in its text
 * if the node's clock was accurate or the arrival time is unknown. Otherwise it is dated by its
 * arrival time. A line with neither gets the previous line's time.
 *
 * @param correction corrects for clock faults
 */
public record NodeLogs(RunFolder folder, RunInfo info, ClockOffsetCorrection correction) {
  private static final int LINE_LENGTH_MAX = 300;

  /**
   * The maximum number of lines from each log, since nobody reads more. {@link #verbatimLogs} has
   * no limit.
   */
  private static final int LINES_PER_LOG_MAX = 20_000;

  /** The files of a node that are not logs: see {@code nodes/} in docs/reference/results.md. */
  private static final Pattern NON_LOG_FILES = Pattern.compile(".*\\.times|events.*\\.jsonl.*");

  /** The maximum delay between writing a line and its arrival, due to buffering. */
  private static final long BUFFER_DELAY_MAX_NANOS = 10_000_000_000L;

  private static final long TIMESTAMP_AFTER_ARRIVAL_MAX_NANOS = 50_000_000;

  /** A sentinel time that precedes every line. */
  private static final long EARLIEST_NANOS = Long.MIN_VALUE / 2;

  /**
   * A line of a node's log.
   *
   * @param nanos time since the run began
   */
  public record Line(long nanos, String node, String text) {}

  /**
   * Selects log lines.
   *
   * @param prefilter a quick test of the raw line; logs without a match are not parsed
   * @param filter the final test; called once for each candidate, in log order
   */
  public record Selection(Predicate<String> prefilter, Predicate<Line> filter) {}

  /** The logs of a run; the history supplies the clock measurements. */
  public static NodeLogs of(RunFolder folder, RunInfo info, History history) {
    return new NodeLogs(folder, info, ClockOffsetCorrection.of(history));
  }

  /** The logs of a run whose cluster did not start. */
  public static NodeLogs beforeLoad(RunFolder folder, RunInfo info) {
    return new NodeLogs(
        folder,
        info.withClusterEntry(RunInfo.LOAD_START_KEY, info.startTime().toString()),
        new ClockOffsetCorrection());
  }

  /** All lines in a period, given in nanoseconds since the run began, ordered by time. */
  public List<Line> linesBetween(long from, long to) throws FileAccessException {
    return lines(
        new Selection(
            /* prefilter= */ text -> true, line -> line.nanos() >= from && line.nanos() <= to));
  }

  /** The selected lines, ordered by time. */
  List<Line> lines(Selection selection) throws FileAccessException {
    return read(selection, /* isVerbatim= */ false).stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Line::nanos)) // Ties keep their file order.
        .toList();
  }

  /**
   * The selected lines of each log, untruncated, with their timestamps left in the text, and in
   * file order.
   */
  public List<List<Line>> verbatimLogs(Selection selection) throws FileAccessException {
    return read(selection, /* isVerbatim= */ true);
  }

  /** Streams the lines that pass the prefilter, one log at a time. */
  public void scan(Predicate<String> prefilter, Consumer<Line> receiver)
      throws FileAccessException {
    List<List<Line>> unused =
        verbatimLogs(
            new Selection(
                prefilter,
                line -> {
                  receiver.accept(line);
                  return false; // keep no line in memory
                }));
  }

  /**
   * Reads each {@code events.jsonl}, and ignores lines that a killed node left incomplete.
   * Containers share the clock of their host, so times agree to about a millisecond.
   *
   * @param lineFilter selects raw lines
   * @param eventFilter selects the parsed events, whose times are relative to the run
   */
  public List<Traced> events(Predicate<String> lineFilter, Predicate<Traced> eventFilter)
      throws FileAccessException {
    List<Traced> events = new ArrayList<>();
    for (String node : nodesIfRunStarted()) {
      Path file = folder.nodesFolder().resolve(node).resolve("events.jsonl");
      if (!Files.exists(file)) {
        continue;
      }
      Instant runStart = runStartOn(node);
      long lastNanos = EARLIEST_NANOS;
      try (LogLineReader in = new LogLineReader(file)) {
        for (String line = in.next(); line != null; line = in.next()) {
          boolean isSelected = lineFilter.test(line);
          // After a backward jump, the events in between tell which time a reading means.
          Optional<JsonNode> event =
              isSelected || !correction.wasAlwaysAccurate(node)
                  ? JsonTrees.tryParse(line)
                  : Optional.empty();
          if (event.isPresent()) {
            Instant timestamp = Instant.ofEpochMilli(event.get().path("time").asLong(0));
            lastNanos =
                correction.toRunTime(
                    node, Duration.between(runStart, timestamp).toNanos(), lastNanos);
            Traced noted = new Traced.Noted(lastNanos, node, line);
            if (isSelected && eventFilter.test(noted)) {
              events.add(noted);
            }
          }
        }
      } catch (IOException e) {
        throw FileAccessException.readError(file, e);
      }
    }
    return events;
  }

  private List<String> nodesIfRunStarted() {
    return info.loadStartTime().isPresent() ? info.test().nodeNames() : List.of();
  }

  /** The run's start by the clock of a node's machine, which may be ahead of Minos's machine. */
  private Instant runStartOn(String node) {
    String offsetMillis = info.clusterInfo().getOrDefault(NodeClock.OFFSET_FIELD + node, "");
    return info.loadStartTime()
        .orElseThrow()
        .plusMillis(offsetMillis.matches("-?\\d{1,15}") ? Long.parseLong(offsetMillis) : 0);
  }

  private List<List<Line>> read(Selection selection, boolean isVerbatim)
      throws FileAccessException {
    List<List<Line>> logs = new ArrayList<>();
    for (String node : nodesIfRunStarted()) {
      for (Path file : files(folder.nodesFolder().resolve(node))) {
        try {
          logs.add(
              hasPrefilterMatch(file, selection)
                  ? read(file, node, selection, isVerbatim)
                  : List.of());
        } catch (IOException e) {
          throw FileAccessException.readError(file, e);
        }
      }
    }
    return logs;
  }

  private static List<Path> files(Path nodeFolder) throws FileAccessException {
    if (!Files.isDirectory(nodeFolder)) {
      return List.of();
    }
    return FileAccessException.readOrThrow(nodeFolder, Folders::files).stream()
        .filter(file -> !NON_LOG_FILES.matcher(file.getFileName().toString()).matches())
        .toList();
  }

  private static boolean hasPrefilterMatch(Path file, Selection selection) throws IOException {
    try (LogLineReader in = new LogLineReader(file)) {
      String line = in.next();
      while (line != null && !selection.prefilter().test(line)) {
        line = in.next();
      }
      return line != null;
    }
  }

  private List<Line> read(Path file, String node, Selection selection, boolean isVerbatim)
      throws IOException {
    List<Line> selected = new ArrayList<>();
    Instant runStart = runStartOn(node);
    long runStartEpochNanos =
        Duration.between(Instant.EPOCH, info.loadStartTime().orElseThrow()).toNanos();
    LogArrivalTimes arrivals = LogArrivalTimes.read(file);
    long lastNanos = EARLIEST_NANOS;
    OptionalLong lastArrivalNanos = OptionalLong.empty();
    try (LogLineReader in = new LogLineReader(file)) {
      for (String line = in.next();
          line != null && (isVerbatim || selected.size() < LINES_PER_LOG_MAX);
          line = in.next()) {
        Optional<LogTimestamp> timestamp =
            info.test().isSimulated()
                ? LogTimestamp.parseSimulated(line)
                : LogTimestamp.find(line, runStart);
        OptionalLong arrivalEpochMicros = arrivals.microsAt(in.position());
        OptionalLong arrivalNanos =
            arrivalEpochMicros.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(arrivalEpochMicros.getAsLong() * 1_000 - runStartEpochNanos);
        String text = line;
        if (timestamp.isPresent() && isTimestampReliable(node, timestamp.get(), arrivalNanos)) {
          lastNanos = correction.toRunTime(node, timestamp.get().nanos(), lastNanos);
          text = isVerbatim ? line : timestamp.get().text();
        } else if (!arrivalNanos.equals(lastArrivalNanos)) {
          // Lines that arrive together, such as a stack trace, keep the first line's time.
          lastNanos = arrivalNanos.orElse(lastNanos);
        }
        lastArrivalNanos = arrivalNanos;
        if (selection.prefilter().test(line)) {
          Line candidate = new Line(lastNanos, node, isVerbatim ? text : truncate(text));
          if (selection.filter().test(candidate)) {
            selected.add(candidate);
          }
        }
      }
    }
    return selected;
  }

  private static String truncate(String text) {
    return text.length() > LINE_LENGTH_MAX ? text.substring(0, LINE_LENGTH_MAX) + "…" : text;
  }

  /**
   * Whether to use the time that the node wrote, rather than the time at which the line arrived.
   */
  private boolean isTimestampReliable(
      String node, LogTimestamp timestamp, OptionalLong arrivalNanos) {
    if (arrivalNanos.isEmpty()) {
      return true;
    }
    long delayNanos = arrivalNanos.getAsLong() - timestamp.nanos();
    return timestamp.hasMillis()
        && correction.wasAccurate(node, arrivalNanos.getAsLong())
        && delayNanos > -TIMESTAMP_AFTER_ARRIVAL_MAX_NANOS
        && delayNanos < BUFFER_DELAY_MAX_NANOS;
  }
}
