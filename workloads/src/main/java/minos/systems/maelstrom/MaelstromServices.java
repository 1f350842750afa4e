package minos.systems.maelstrom;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import minos.json.JsonTrees;
import minos.process.message.MessageNetwork;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maelstrom's built-in services (see its doc/services.md), which nodes address by name.
 *
 * <p>Service messages have the same latency as peer messages, but are never lost.
 */
final class MaelstromServices {
  private final Map<String, Service> services;

  /** The services that have already reported an ignored message. Each reports only once. */
  private final Set<String> servicesThatReported = new HashSet<>();

  /** A service that answers requests of nodes. Called on the event loop of the run only. */
  interface Service {
    /**
     * Answers a request.
     *
     * @param client sender of the request
     * @return the body of the answer; empty if the service does not know the type of the request
     */
    Optional<ObjectNode> answer(String client, JsonNode request);
  }

  MaelstromServices(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    services =
        Map.of(
            "lin-kv", new KvService(new KvConsistency.Linearizable()),
            "seq-kv", new KvService(new KvConsistency.Sequential(random.split())),
            "lww-kv", new KvService(new KvConsistency.LastWriteWins(random.split())),
            "lin-tso", new TimestampService());
  }

  boolean contains(String name) {
    return services.containsKey(name);
  }

  /**
   * Adds all services to the network.
   *
   * @param protocol creates the answers
   */
  void registerWith(MessageNetwork network, MaelstromProtocol protocol) {
    for (String name : services.keySet()) {
      network.registerService(
          name,
          message ->
              reply(name, message, protocol)
                  .ifPresent(reply -> network.send(name, reply.path("dest").asString(""), reply)));
    }
  }

  /**
   * Returns a service's reply. Like Maelstrom, ignores unknown message types. An error reply could
   * start an endless exchange with a program that also answers with errors.
   */
  Optional<ObjectNode> reply(String name, ObjectNode message, MaelstromProtocol protocol) {
    String client = message.path("src").asString("");
    JsonNode request = message.path("body");
    Optional<ObjectNode> answer =
        Objects.requireNonNull(services.get(name)).answer(client, request);
    if (answer.isEmpty() && !servicesThatReported.contains(name)) {
      servicesThatReported.add(name);
      protocol.addRemark(
          "%s ignored messages of unknown type, first '%s' from %s"
              .formatted(name, request.path("type").asString(""), client));
    }
    return answer.map(
        body -> protocol.message(name, client, body.set("in_reply_to", request.path("msg_id"))));
  }

  /** Maelstrom's {@code lin-tso} service, which returns strictly increasing timestamps. */
  static final class TimestampService implements MaelstromServices.Service {
    private long next;

    @Override
    public Optional<ObjectNode> answer(String client, JsonNode request) {
      return request.path("type").asString("").equals("ts")
          ? Optional.of(JsonTrees.newObject().put("type", "ts_ok").put("ts", next++))
          : Optional.empty();
    }
  }
}
