package minos.systems.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import minos.json.JsonTrees;

/** Maelstrom's {@code lin-tso} service, which returns strictly increasing timestamps. */
final class TimestampService implements MaelstromServices.Service {
  private long next;

  @Override
  public Optional<ObjectNode> answer(String client, JsonNode request) {
    return request.path("type").asText().equals("ts")
        ? Optional.of(JsonTrees.newObject().put("type", "ts_ok").put("ts", next++))
        : Optional.empty();
  }
}
