package minos.systems.maelstrom;

import static minos.json.JsonTrees.JSON;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.history.Op;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Client state for Maelstrom's {@code kafka} workload. Tracks the assigned logs and their offsets,
 * and builds each operation's requests.
 */
final class KafkaWorkloadClient {
  private static final String OFFSETS = "offsets";

  /** The logs that clients of the run have used. */
  private final Set<String> logs;

  /** The offset to read next, by log. */
  private final Map<String, Long> positions = new TreeMap<>();

  /** How far the current poll has read; copied to {@link #positions} once it is committed. */
  private final Map<String, Long> pendingPositions = new TreeMap<>();

  private final Map<String, List<Object>> messagesByLog = new TreeMap<>();
  private @Nullable Object result;

  /**
   * Creates the state of one client.
   *
   * @param logs the set of used logs, shared by all clients
   */
  KafkaWorkloadClient(Set<String> logs) {
    this.logs = logs;
  }

  /**
   * Returns the first request of an operation.
   *
   * @throws IllegalArgumentException if the workload does not have this operation
   */
  ObjectNode startOperation(Op op) {
    messagesByLog.clear();
    pendingPositions.clear();
    result = op.value();
    JsonNode value = JSON.valueToTree(op.value());
    return switch (op.f()) {
      case "send" -> {
        String log = value.path(0).asString("");
        logs.add(log);
        ObjectNode send = request("send").put("key", log);
        yield send.set("msg", value.path(1));
      }
      case "assign" -> {
        ObjectNode list = request("list_committed_offsets");
        ArrayNode keys = list.putArray("keys");
        value.forEach(log -> keys.add(log.asString("")));
        yield list;
      }
      case "poll" -> {
        pendingPositions.putAll(positions);
        yield pollRequest();
      }
      case "poll-all" -> {
        logs.forEach(log -> pendingPositions.put(log, 0L));
        yield pollRequest();
      }
      default -> throw new IllegalArgumentException("workload kafka does not support " + op.f());
    };
  }

  private static ObjectNode request(String type) {
    return JSON.createObjectNode().put("type", type);
  }

  private ObjectNode pollRequest() {
    return offsetsRequest("poll", pendingPositions);
  }

  private static ObjectNode offsetsRequest(String type, Map<String, Long> offsets) {
    ObjectNode body = request(type);
    offsets.forEach(body.putObject(OFFSETS)::put);
    return body;
  }

  /**
   * Returns the next request of an operation after a successful answer; empty if the operation is
   * complete.
   */
  Optional<ObjectNode> nextRequest(Op op, JsonNode answer) {
    switch (answer.path("type").asString("")) {
      case "send_ok" ->
          result =
              answer.path("offset").canConvertToExactIntegral()
                  ? answer.path("offset").asLong(0)
                  : null;
      case "list_committed_offsets_ok" -> assign(op, answer.path(OFFSETS));
      case "poll_ok" -> {
        Map<String, Long> lastOffsets = recordMessages(answer.path("msgs"));
        if (!lastOffsets.isEmpty()) {
          // A poll commits what it has read; poll-all polls again until nothing is new.
          return Optional.of(
              op.f().equals("poll")
                  ? offsetsRequest("commit_offsets", lastOffsets)
                  : pollRequest());
        }
        result = Map.copyOf(messagesByLog);
      }
      default -> { // commit_offsets_ok
        positions.putAll(pendingPositions);
        result = Map.copyOf(messagesByLog);
      }
    }
    return Optional.empty();
  }

  /**
   * Assigns logs: already assigned logs keep their positions, and new logs start at their committed
   * offsets.
   */
  private void assign(Op op, JsonNode committed) {
    Map<String, Long> assigned = new TreeMap<>();
    for (JsonNode each : JsonTrees.toTree(op.value())) {
      String log = each.asString("");
      assigned.put(log, positions.getOrDefault(log, committed.path(log).asLong(0)));
    }
    positions.clear();
    positions.putAll(assigned);
  }

  /** Records the messages of a poll; returns the last offset of each log that has advanced. */
  private Map<String, Long> recordMessages(JsonNode messages) {
    Map<String, Long> lastOffsets = new TreeMap<>();
    for (Map.Entry<String, JsonNode> log : messages.properties()) {
      for (JsonNode offsetAndMessage : log.getValue()) {
        messagesByLog
            .computeIfAbsent(log.getKey(), key -> new ArrayList<>())
            .add(JSON.convertValue(offsetAndMessage, Object.class));
        long offset = offsetAndMessage.path(0).asLong(0);
        if (offset >= pendingPositions.getOrDefault(log.getKey(), 0L)) {
          pendingPositions.put(log.getKey(), offset + 1);
          lastOffsets.put(log.getKey(), offset);
        }
      }
    }
    return lastOffsets;
  }

  /** Returns the result of the completed operation. */
  @Nullable Object result() {
    return result;
  }
}
