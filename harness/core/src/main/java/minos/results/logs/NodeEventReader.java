package minos.results.logs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minos.cluster.NodeClock;
import minos.cluster.Traced;
import minos.json.JsonTrees;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;

/**
 * Reads the nodes' {@code events.jsonl} and converts their timestamps to the run's time. Containers
 * share the clock of their host, so times agree to about a millisecond.
 */
public final class NodeEventReader {
  /** The name of the field in run.json that contains the start time of the run. */
  public static final String BEGAN = "began";

  private static final String FILE = "events.jsonl";

  private NodeEventReader() {}

  /**
   * Reads events, and ignores lines that a killed node left incomplete.
   *
   * @param clocks of the nodes, where faults changed them
   * @param wanted whether a line of {@code events.jsonl} is wanted
   * @param kept the same for its event, which has the time in the run
   * @return empty if the start of the run is unknown
   */
  public static List<Traced> of(
      RunFolder folder,
      RunInfo info,
      ClockOffsetCorrection clocks,
      Predicate<String> wanted,
      Predicate<Traced> kept)
      throws FileAccessException {
    List<Traced> events = new ArrayList<>();
    Consumer<Traced> keep =
        event -> {
          if (kept.test(event)) {
            events.add(event);
          }
        };
    Optional<Instant> began = began(info);
    for (String node : began.isPresent() ? info.test().nodeNames() : List.<String>of()) {
      Path file = folder.nodes().resolve(node).resolve(FILE);
      if (Files.exists(file)) {
        read(file, wanted, node, began.get().plus(machineOffset(info, node)), clocks, keep);
      }
    }
    return events;
  }

  private static void read(
      Path file,
      Predicate<String> wanted,
      String node,
      Instant began,
      ClockOffsetCorrection clocks,
      Consumer<Traced> events)
      throws FileAccessException {
    long last = Long.MIN_VALUE / 2;
    try (LogLineReader lines = new LogLineReader(file)) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        if (wanted.test(line)) {
          try {
            JsonNode event = JsonTrees.parse(line);
            Instant shown = Instant.ofEpochMilli(event.path("time").asLong());
            last = clocks.corrected(node, Duration.between(began, shown).toNanos(), last);
            events.accept(new Traced.Noted(last, node, line));
          } catch (JsonProcessingException e) {
            // The node was killed while it wrote this line.
          }
        }
      }
    } catch (IOException e) {
      throw FileAccessException.reading(file, e);
    }
  }

  /**
   * The start of the run; for simulated runs the epoch, since their timestamps are relative to the
   * start.
   *
   * @return empty if unknown
   */
  public static Optional<Instant> began(RunInfo info) {
    return info.test().isSimulated()
        ? Optional.of(Instant.EPOCH)
        : Optional.ofNullable(info.cluster().get(BEGAN)).map(Instant::parse);
  }

  /** How far the machine of a node was ahead of the one that ran Minos. */
  static Duration machineOffset(RunInfo info, String node) {
    String millis = info.cluster().getOrDefault(NodeClock.OFFSET_FIELD + node, "");
    return millis.matches("-?\\d{1,15}")
        ? Duration.ofMillis(Long.parseLong(millis))
        : Duration.ZERO;
  }
}
