package minos.results.logs;

import com.fasterxml.jackson.databind.JsonNode;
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

/**
 * Reads the logs and events of a run's nodes, with the times of the run; finds nothing if the start
 * of the run is unknown. A line has the time that the node wrote into it, unless the node's clock
 * was wrong: then it has the time at which it arrived, if that is known. A line without any time
 * belongs to the line before it.
 *
 * @param clocks of the nodes, where faults changed them
 */
public record NodeLogs(RunFolder folder, RunInfo info, ClockOffsetCorrection clocks) {
  private static final int LENGTH_MAX = 300;

  /** The maximum number of lines from each log, since nobody reads more. */
  private static final int KEPT_MAX = 20_000;

  /** The files of a node that are no logs: see {@code nodes/} in docs/reference/results.md. */
  private static final Pattern NO_LOG = Pattern.compile(".*\\.times|events.*\\.jsonl.*");

  /** How much earlier than its arrival a line may have been written: programs buffer output. */
  private static final long BUFFERED_NANOS = 10_000_000_000L;

  private static final long CLOCKS_AGREE_NANOS = 50_000_000;

  /** The time before the first line. */
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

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

  /** The logs of a run whose history has the measurements of its clocks. */
  public static NodeLogs of(RunFolder folder, RunInfo info, History history) {
    return new NodeLogs(folder, info, ClockOffsetCorrection.of(history));
  }

  /** All lines in a period, given in nanoseconds since the run began, ordered by time. */
  public List<Line> between(long from, long to) throws FileAccessException {
    return lines(new Selection(text -> true, line -> line.nanos() >= from && line.nanos() <= to));
  }

  /** All lines that are wanted, ordered by time. */
  List<Line> lines(Selection wanted) throws FileAccessException {
    return read(wanted, false).stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Line::nanos)) // stable
        .toList();
  }

  /**
   * The wanted lines of each log as the node wrote them, in full length, with their timestamps and
   * in their order.
   */
  public List<List<Line>> wholeLogs(Selection wanted) throws FileAccessException {
    return read(wanted, true);
  }

  /** Passes on such lines one by one, log after log, and keeps none. */
  public void scan(Predicate<String> candidates, Consumer<Line> receiver)
      throws FileAccessException {
    List<List<Line>> unused =
        wholeLogs(
            new Selection(
                candidates,
                line -> {
                  receiver.accept(line);
                  return false;
                }));
  }

  /**
   * Reads each {@code events.jsonl}, and ignores lines that a killed node left incomplete.
   * Containers share the clock of their host, so times agree to about a millisecond.
   *
   * @param wanted whether a line is wanted
   * @param kept the same for its event, which has the time in the run
   */
  public List<Traced> events(Predicate<String> wanted, Predicate<Traced> kept)
      throws FileAccessException {
    List<Traced> events = new ArrayList<>();
    for (String node : nodes()) {
      Path file = folder.nodes().resolve(node).resolve("events.jsonl");
      if (!Files.exists(file)) {
        continue;
      }
      Instant began = beganAt(node);
      long last = LONG_AGO;
      try (LogLineReader in = new LogLineReader(file)) {
        for (String line = in.next(); line != null; line = in.next()) {
          Optional<JsonNode> event =
              wanted.test(line) ? JsonTrees.tryParse(line) : Optional.empty();
          if (event.isPresent()) {
            Instant shown = Instant.ofEpochMilli(event.get().path("time").asLong());
            last = clocks.corrected(node, Duration.between(began, shown).toNanos(), last);
            Optional.of(new Traced.Noted(last, node, line)).filter(kept).ifPresent(events::add);
          }
        }
      } catch (IOException e) {
        throw FileAccessException.reading(file, e);
      }
    }
    return events;
  }

  private List<String> nodes() {
    return info.loadBegan().isPresent() ? info.test().nodeNames() : List.of();
  }

  /**
   * The start of the run by the clock of a node's machine, which may be ahead of the one that ran
   * Minos.
   */
  private Instant beganAt(String node) {
    String millis = info.cluster().getOrDefault(NodeClock.OFFSET_FIELD + node, "");
    return info.loadBegan()
        .orElseThrow()
        .plusMillis(millis.matches("-?\\d{1,15}") ? Long.parseLong(millis) : 0);
  }

  private List<List<Line>> read(Selection wanted, boolean isWhole) throws FileAccessException {
    List<List<Line>> logs = new ArrayList<>();
    for (String node : nodes()) {
      for (Path file : files(folder.nodes().resolve(node))) {
        try {
          logs.add(hasCandidate(file, wanted) ? read(file, node, wanted, isWhole) : List.of());
        } catch (IOException e) {
          throw FileAccessException.reading(file, e);
        }
      }
    }
    return logs;
  }

  private static List<Path> files(Path node) throws FileAccessException {
    if (!Files.isDirectory(node)) {
      return List.of();
    }
    return FileAccessException.readOrThrow(node, Folders::files).stream()
        .filter(file -> !NO_LOG.matcher(file.getFileName().toString()).matches())
        .toList();
  }

  private static boolean hasCandidate(Path file, Selection wanted) throws IOException {
    try (LogLineReader in = new LogLineReader(file)) {
      String line = in.next();
      while (line != null && !wanted.candidates().test(line)) {
        line = in.next();
      }
      return line != null;
    }
  }

  private List<Line> read(Path file, String node, Selection wanted, boolean isWhole)
      throws IOException {
    List<Line> found = new ArrayList<>();
    Instant began = beganAt(node);
    long beganHereNanos = Duration.between(Instant.EPOCH, info.loadBegan().orElseThrow()).toNanos();
    LogArrivalTimes arrivals = LogArrivalTimes.of(file);
    long last = LONG_AGO;
    OptionalLong lastArrival = OptionalLong.empty();
    try (LogLineReader in = new LogLineReader(file)) {
      for (String line = in.next();
          line != null && (isWhole || found.size() < KEPT_MAX);
          line = in.next()) {
        Optional<LogTimestamp> written =
            info.test().isSimulated()
                ? LogTimestamp.ofSimulation(line)
                : LogTimestamp.of(line, began);
        OptionalLong micros = arrivals.microsAt(in.position());
        OptionalLong arrival =
            micros.isEmpty()
                ? micros
                : OptionalLong.of(micros.getAsLong() * 1_000 - beganHereNanos);
        String text = line;
        if (written.isPresent() && isRight(node, written.get(), arrival)) {
          last = clocks.corrected(node, written.get().nanos(), last);
          text = isWhole ? line : written.get().text();
        } else {
          // The lines of a stack trace arrive together, and after the time of the first one.
          last = arrival.equals(lastArrival) ? last : arrival.orElse(last);
        }
        lastArrival = arrival;
        if (wanted.candidates().test(line)) {
          String shown =
              !isWhole && text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "…" : text;
          Optional.of(new Line(last, node, shown)).filter(wanted.lines()).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  /**
   * Whether to use the time that the node wrote, rather than the time at which the line arrived.
   */
  private boolean isRight(String node, LogTimestamp written, OptionalLong arrival) {
    if (arrival.isEmpty()) {
      return true;
    }
    long late = arrival.getAsLong() - written.nanos();
    return written.exact()
        && clocks.isRight(node, arrival.getAsLong())
        && late > -CLOCKS_AGREE_NANOS
        && late < BUFFERED_NANOS;
  }
}
