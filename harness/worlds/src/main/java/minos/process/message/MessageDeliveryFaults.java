package minos.process.message;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Mishap;

/** The messages between nodes that were lost, duplicated or reordered during a run. */
public final class MessageDeliveryFaults {
  private static final long NANOS_PER_MICRO = 1_000;

  private final Map<String, Map<Long, List<Long>>> byLink = new HashMap<>();
  private final Map<String, Long> sentCounts = new HashMap<>();

  /** Creates a list of messages to lose, duplicate or reorder in a run. */
  MessageDeliveryFaults(List<Mishap> all) {
    for (Mishap each : all) {
      byLink
          .computeIfAbsent(link(each.source(), each.target()), link -> new HashMap<>())
          .put(
              each.number(),
              each.lateMicros().stream().map(micros -> micros * NANOS_PER_MICRO).toList());
    }
  }

  private static String link(String source, String target) {
    return source + " " + target;
  }

  /**
   * Returns what happens to the next message from one node to another.
   *
   * @return additional delay of each copy in nanoseconds; empty if no fault is listed for the
   *     message
   */
  Optional<List<Long>> next(String source, String target) {
    if (byLink.isEmpty()) {
      return Optional.empty();
    }
    String link = link(source, target);
    long number = sentCounts.merge(link, 1L, Long::sum);
    return Optional.ofNullable(byLink.getOrDefault(link, Map.of()).get(number));
  }

  /** A sent message, and its deliveries so far. */
  private static final class SentMessage {
    private final String source;
    private final String target;
    private final long number;
    private final long sentNanos;
    private final List<Long> lateMicros = new ArrayList<>();
    private long arrivedNanos;
    private boolean isLost;
    private boolean isOvertaken;

    SentMessage(String source, String target, long number, long sentNanos) {
      this.source = source;
      this.target = target;
      this.number = number;
      this.sentNanos = sentNanos;
    }

    /**
     * Records that a copy of a message arrived. The delay of an overtaken message is chosen so that
     * it arrives equally late if all messages take the same time.
     *
     * @param newest newest message on this link that has arrived
     */
    void arrive(long nanos, SentMessage newest) {
      long delayNanos;
      if (newest.number > number) {
        isOvertaken |= lateMicros.isEmpty();
        delayNanos = newest.sentNanos - sentNanos + nanos - newest.arrivedNanos;
      } else {
        delayNanos = lateMicros.isEmpty() ? 0 : nanos - arrivedNanos;
      }
      arrivedNanos = lateMicros.isEmpty() ? nanos : arrivedNanos;
      lateMicros.add(delayNanos / NANOS_PER_MICRO);
    }

    boolean hasFault() {
      return isLost || isOvertaken || lateMicros.size() > 1;
    }
  }

  /**
   * Reads the lost, duplicated and reordered messages of an earlier run. Messages lost by a
   * partition or a dead receiver do not count. Empty if the servers used a relay, which knows no
   * messages.
   *
   * @param logs the folder with the logs of its nodes
   */
  public static List<Mishap> readFromLogs(Path logs, List<String> nodes) throws IOException {
    if (Files.notExists(logs.resolve(MessageLog.FILE))) {
      return List.of();
    }
    Map<Long, SentMessage> messages = new LinkedHashMap<>();
    Map<String, Long> sentCounts = new HashMap<>();
    Map<String, SentMessage> newest = new HashMap<>();
    try (BufferedReader lines = Files.newBufferedReader(logs.resolve(MessageLog.FILE))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode event = JSON.readTree(line);
        String source = event.path("source").asText();
        String target = event.path("target").asText();
        if (nodes.contains(source) && nodes.contains(target) && !source.equals(target)) {
          String link = link(source, target);
          long id = event.path("id").asLong();
          long nanos = event.path("time").asLong();
          SentMessage message =
              messages.computeIfAbsent(
                  id,
                  one ->
                      new SentMessage(
                          source, target, sentCounts.merge(link, 1L, Long::sum), nanos));
          switch (event.path("event").asText()) {
            case "lost" -> message.isLost = true;
            case "arrived" -> {
              message.arrive(nanos, newest.getOrDefault(link, message));
              newest.merge(
                  link,
                  message,
                  (previous, current) -> current.number > previous.number ? current : previous);
            }
            default -> {}
          }
        }
      }
    }
    return messages.values().stream()
        .filter(SentMessage::hasFault)
        .map(it -> new Mishap(it.source, it.target, it.number, it.lateMicros))
        .toList();
  }
}
