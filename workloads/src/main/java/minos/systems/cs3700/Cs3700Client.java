package minos.systems.cs3700;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.process.message.MessageNetwork;
import org.jspecify.annotations.Nullable;

/**
 * A client of CS3700 replicas; it sends each request to the last known leader.
 *
 * <p>Like the course's own clients, it avoids replicas that have exited. A redirected {@code get}
 * is retried. A redirected or failed {@code put} has an unknown outcome, since a deposed leader may
 * redirect a request that other replicas commit later. Counting such a put as failed would cause
 * false alarms for correct replicas.
 */
final class Cs3700Client implements Client {
  /** The maximum number of redirects that a read follows; reached only during an election. */
  private static final int REDIRECTS_MAX = 3;

  private final String name; // in Minos's message network
  private final String id; // in the messages of the course's protocol
  private final int process;
  private final Cs3700Protocol protocol;
  private final MessageNetwork network;
  private @Nullable RequestInFlight pending;

  /** The id of the leader according to the last response. */
  private String lastLeaderId = Cs3700Protocol.NO_LEADER;

  private record RequestInFlight(
      String messageId, Op op, String node, int redirects, Consumer<Completion> done) {
    boolean isRead() {
      return op.f().equals("read");
    }
  }

  Cs3700Client(
      String name, String id, int process, Cs3700Protocol protocol, MessageNetwork network) {
    this.name = name;
    this.id = id;
    this.process = process;
    this.protocol = protocol;
    this.network = network;
    network.register(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    send(
        invocation,
        protocol.chooseReplica(process, lastLeaderId, network::hasReceiver),
        /* redirects= */ 0,
        done);
  }

  private void send(Op op, String node, int redirects, Consumer<Completion> done) {
    RequestInFlight request =
        new RequestInFlight(protocol.newMessageId(), op, node, redirects, done);
    pending = request;
    ObjectNode message =
        protocol
            .message(id, protocol.id(node), request.isRead() ? "get" : "put")
            .put("MID", request.messageId)
            .put("key", String.valueOf(op.key()));
    if (!request.isRead()) {
      message.put("value", String.valueOf(op.value()));
    }
    network.send(name, node, message);
  }

  private void receive(ObjectNode message) {
    RequestInFlight request = pending;
    if (request == null || !request.messageId.equals(message.path("MID").asText())) {
      return; // a late answer, or a duplicate
    }
    pending = null;
    lastLeaderId = message.path("leader").asText();
    Optional<String> leader = protocol.replicaWithId(lastLeaderId);
    String type = message.path("type").asText();
    switch (type) {
      case "ok" -> {
        Object value =
            request.isRead() ? parseValue(message.path("value").asText()) : request.op.value();
        request.done.accept(new Completion(Op.Type.OK, value, Map.of("node", request.node)));
      }
      case "redirect" -> {
        // Followers redirect to a killed leader until the next election; a request to it would
        // hang.
        boolean isLeaderRunning = leader.isPresent() && network.hasReceiver(leader.get());
        if (request.isRead() && isLeaderRunning && request.redirects < REDIRECTS_MAX) {
          send(request.op, leader.get(), request.redirects + 1, request.done);
        } else {
          completeWithError(request, "redirected to " + leader.orElse("no replica"));
        }
      }
      case "fail" -> completeWithError(request, "the replica answered fail");
      default -> completeWithError(request, "unexpected answer of type '" + type + "'");
    }
  }

  /** Parses a number if possible; otherwise returns the string, or null for the empty string. */
  private static @Nullable Object parseValue(String text) {
    if (text.isEmpty()) {
      return null;
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException e) {
      return text;
    }
  }

  private void completeWithError(RequestInFlight request, String why) {
    request.done.accept(
        new Completion(
            request.isRead() ? Op.Type.FAIL : Op.Type.INFO,
            request.op.value(),
            Map.of("error", why, "node", request.node)));
  }

  @Override
  public void close() {
    network.unregister(name);
  }
}
