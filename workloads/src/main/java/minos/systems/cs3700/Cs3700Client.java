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
  private final Cs3700Protocol dialect;
  private final MessageNetwork post;
  private @Nullable Asked asked;

  /** The id of the leader according to the last response. */
  private String lastLeader = Cs3700Protocol.NO_LEADER;

  /** The current operation. */
  private record Asked(String mid, Op op, String node, int redirects, Consumer<Completion> done) {
    boolean isRead() {
      return op.f().equals("read");
    }
  }

  Cs3700Client(String name, String id, int process, Cs3700Protocol dialect, MessageNetwork post) {
    this.name = name;
    this.id = id;
    this.process = process;
    this.dialect = dialect;
    this.post = post;
    post.join(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    ask(invocation, dialect.target(process, lastLeader, post::reaches), 0, done);
  }

  private void ask(Op op, String node, int redirects, Consumer<Completion> done) {
    Asked next = new Asked(dialect.freshId(), op, node, redirects, done);
    asked = next;
    ObjectNode message =
        dialect
            .message(id, dialect.id(node), next.isRead() ? "get" : "put")
            .put("MID", next.mid)
            .put("key", String.valueOf(op.key()));
    if (!next.isRead()) {
      message.put("value", String.valueOf(op.value()));
    }
    post.send(name, node, message);
  }

  private void receive(ObjectNode message) {
    Asked now = asked;
    if (now == null || !now.mid.equals(message.path("MID").asText())) {
      return; // a late answer, or a duplicate
    }
    asked = null;
    lastLeader = message.path("leader").asText();
    Optional<String> leader = dialect.node(lastLeader);
    String type = message.path("type").asText();
    switch (type) {
      case "ok" -> {
        Object value = now.isRead() ? value(message.path("value").asText()) : now.op.value();
        now.done.accept(new Completion(Op.Type.OK, value, Map.of("node", now.node)));
      }
      case "redirect" -> {
        // Followers name a killed leader until the election; asking it would block this client.
        boolean leaderRuns = leader.isPresent() && post.reaches(leader.get());
        if (now.isRead() && leaderRuns && now.redirects < REDIRECTS_MAX) {
          ask(now.op, leader.get(), now.redirects + 1, now.done);
        } else {
          refused(now, "redirected to " + leader.orElse("no replica"));
        }
      }
      case "fail" -> refused(now, "the replica answered fail");
      default -> refused(now, "unexpected answer of type '" + type + "'");
    }
  }

  /**
   * Converts a value to a number if possible; returns any other text unchanged, and null if it is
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

  private void refused(Asked now, String why) {
    now.done.accept(
        new Completion(
            now.isRead() ? Op.Type.FAIL : Op.Type.INFO,
            now.op.value(),
            Map.of("error", why, "node", now.node)));
  }

  @Override
  public void close() {
    post.leave(name);
  }
}
