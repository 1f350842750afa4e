package minos.process.message;

import static minos.json.JsonTrees.JSON;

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
import tools.jackson.databind.JsonNode;

/**
 * Replays the losses, duplicates and reorderings of messages between nodes. {@link #readFromLogs}
 * finds those of an earlier run, as one {@link Mishap} per message.
 */
public final class MessageDeliveryFaults {
  private static final long NANOS_PER_MICRO = 1_000;

  /** By link and then by the message's sequence number on it: the extra delay of each copy. */
  private final Map<String, Map<Long, List<Long>>> delaysByLink = new HashMap<>();

  private final Map<String, Long> sentCountByLink = new HashMap<>();

  /** Prepares to replay the given message faults. */
  MessageDeliveryFaults(List<Mishap> faults) {
    for (Mishap fault : faults) {
      delaysByLink
          .computeIfAbsent(link(fault.source(), fault.target()), link -> new HashMap<>())
          .put(
              fault.number(),
              fault.lateMicros().stream().map(micros -> micros * NANOS_PER_MICRO).toList());
    }
  }

  private static String link(String source, String target) {
    return source + " " + target;
  }

  /**
   * Returns what happens to the next message from one node to another.
   *
   * @return the extra delay of each delivered copy in nanoseconds; a lost message has no copies.
   *     The Optional is empty if the message has no fault
   */
  Optional<List<Long>> nextDelays(String source, String target) {
    if (delaysByLink.isEmpty()) {
      return Optional.empty();
    }
    String link = link(source, target);
    long sequence = sentCountByLink.merge(link, 1L, Long::sum);
    return Optional.ofNullable(delaysByLink.getOrDefault(link, Map.of()).get(sequence));
  }

  /** A sent message, and its deliveries so far. */
  private static final class SentMessage {
    private final String source;
    private final String target;
    private final long sequence;
    private final long sentNanos;
    private final List<Long> delaysMicros = new ArrayList<>();
    private long firstArrivalNanos;
    private boolean isLost;
    private boolean isOvertaken;

    SentMessage(String source, String target, long sequence, long sentNanos) {
      this.source = source;
      this.target = target;
      this.sequence = sequence;
      this.sentNanos = sentNanos;
    }

    /**
     * Records the arrival of a copy. If a newer message arrived first, computes the delay that
     * reproduces this reordering under constant latency.
     *
     * @param newest the message with the highest sequence number that has arrived on this link
     */
    void recordArrival(long nanos, SentMessage newest) {
      boolean isFirstCopy = delaysMicros.isEmpty();
      long delayNanos;
      if (newest.sequence > sequence) {
        isOvertaken |= isFirstCopy;
        long sentEarlierByNanos = newest.sentNanos - sentNanos;
        long arrivedLaterByNanos = nanos - newest.firstArrivalNanos;
        delayNanos = sentEarlierByNanos + arrivedLaterByNanos;
      } else {
        delayNanos = isFirstCopy ? 0 : nanos - firstArrivalNanos;
      }
      if (isFirstCopy) {
        firstArrivalNanos = nanos;
      }
      delaysMicros.add(delayNanos / NANOS_PER_MICRO);
    }

    boolean hasFault() {
      return isLost || isOvertaken || delaysMicros.size() > 1;
    }
  }

  /**
   * Reads the lost, duplicated and reordered messages of an earlier run. Messages lost to a
   * partition or a dead receiver do not count. Empty if the servers used a TCP relay, which logs no
   * messages.
   *
   * @param logs the run's log folder
   */
  public static List<Mishap> readFromLogs(Path logs, List<String> nodes) throws IOException {
    if (Files.notExists(logs.resolve(MessageLog.FILE))) {
      return List.of();
    }
    Map<Long, SentMessage> messages = new LinkedHashMap<>();
    Map<String, Long> sentCountByLink = new HashMap<>();
    Map<String, SentMessage> newestArrivedByLink = new HashMap<>();
    try (BufferedReader lines = Files.newBufferedReader(logs.resolve(MessageLog.FILE))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode event = JSON.readTree(line);
        String source = event.path("source").asString("");
        String target = event.path("target").asString("");
        boolean isBetweenNodes =
            nodes.contains(source) && nodes.contains(target) && !source.equals(target);
        if (isBetweenNodes) {
          String link = link(source, target);
          long id = event.path("id").asLong(0);
          long nanos = event.path("time").asLong(0);
          SentMessage message = messages.get(id);
          if (message == null) {
            long sequence = sentCountByLink.merge(link, 1L, Long::sum);
            message = new SentMessage(source, target, sequence, nanos);
            messages.put(id, message);
          }
          switch (event.path("event").asString("")) {
            case "lost" -> message.isLost = true;
            case "arrived" -> {
              message.recordArrival(nanos, newestArrivedByLink.getOrDefault(link, message));
              newestArrivedByLink.merge(
                  link,
                  message,
                  (previous, current) -> current.sequence > previous.sequence ? current : previous);
            }
            default -> {}
          }
        }
      }
    }
    return messages.values().stream()
        .filter(SentMessage::hasFault)
        .map(it -> new Mishap(it.source, it.target, it.sequence, it.delaysMicros))
        .toList();
  }
}
