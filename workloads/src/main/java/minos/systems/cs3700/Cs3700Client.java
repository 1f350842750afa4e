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
 * <p>Like the course's own clients, it sees which replicas have exited and then picks another one.
 * A redirected {@code get} is sent again. A redirected or failed {@code put} has an unknown
 * outcome, since a deposed leader may redirect a request that others commit later. So a correct
 * replica never fails by bad luck.
 */
final class Cs3700Client implements Client {
  /**
   * The maximum number of redirects that a read follows; it needs fewer to find the leader unless
   * there is an election.
   */
  private static final int REDIRECTS_MAX = 3;

  private final String name;
  private final String id;
  private final int process;
  private final Cs3700Protocol protocol;
  private final MessageNetwork network;
  private @Nullable Asked pending;

  /** The id of the leader according to the last response. */
  private String lastLeader = Cs3700Protocol.NO_LEADER;

  /** The current operation. */
  private record Asked(String mid, Op op, String node, int redirects, Consumer<Completion> done) {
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
    network.join(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    send(invocation, protocol.target(process, lastLeader, network::hasReceiver), 0, done);
  }

  private void send(Op op, String node, int redirects, Consumer<Completion> done) {
    Asked next = new Asked(protocol.freshId(), op, node, redirects, done);
    pending = next;
    ObjectNode message =
        protocol
            .message(id, protocol.id(node), next.isRead() ? "get" : "put")
            .put("MID", next.mid)
            .put("key", String.valueOf(op.key()));
    if (!next.isRead()) {
      message.put("value", String.valueOf(op.value()));
    }
    network.send(name, node, message);
  }

  private void receive(ObjectNode message) {
    Asked request = pending;
    if (request == null || !request.mid.equals(message.path("MID").asText())) {
      return; // a late answer, or a duplicate
    }
    pending = null;
    lastLeader = message.path("leader").asText();
    Optional<String> leader = protocol.node(lastLeader);
    String type = message.path("type").asText();
    switch (type) {
      case "ok" -> {
        Object value =
            request.isRead() ? value(message.path("value").asText()) : request.op.value();
        request.done.accept(new Completion(Op.Type.OK, value, Map.of("node", request.node)));
      }
      case "redirect" -> {
        // Followers name a killed leader until the election; asking it would block this client.
        boolean leaderRuns = leader.isPresent() && network.hasReceiver(leader.get());
        if (request.isRead() && leaderRuns && request.redirects < REDIRECTS_MAX) {
          send(request.op, leader.get(), request.redirects + 1, request.done);
        } else {
          completeWithError(request, "redirected to " + leader.orElse("no replica"));
        }
      }
      case "fail" -> completeWithError(request, "the replica answered fail");
      default -> completeWithError(request, "unexpected answer of type '" + type + "'");
    }
  }

  /**
   * Converts a value to a number if possible; returns any other string unchanged, and null if it is
   * empty.
   */
  private static @Nullable Object value(String text) {
    if (text.isEmpty()) {
      return null;
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException e) {
      return text;
    }
  }

  private void completeWithError(Asked request, String why) {
    request.done.accept(
        new Completion(
            request.isRead() ? Op.Type.FAIL : Op.Type.INFO,
            request.op.value(),
            Map.of("error", why, "node", request.node)));
  }

  @Override
  public void close() {
    network.leave(name);
  }
}
