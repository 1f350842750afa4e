package minos.process.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Disturbance;
import minos.cluster.Grudge;
import minos.cluster.Latency;
import minos.cluster.Mishap;
import minos.cluster.Trouble;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

@DisplayName("The mishaps of messages")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MessageDeliveryFaultsTest {
  private static final List<String> NODES = List.of("n1", "n2");

  @TempDir private Path folder = Path.of(".");

  private final VirtualTime time = new VirtualTime();
  private final List<String> seen = new ArrayList<>();

  @Test
  void of_a_run_happen_again_on_a_quiet_network() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("first"));
    MessageLog log = new MessageLog(logs);
    MessageNetwork first = post(Optional.empty(), log);
    first.disturb(new Disturbance(Trouble.LOSS, Map.of("n1", 300L)));
    converse(first);
    log.close();
    List<String> then = List.copyOf(seen);
    seen.clear();

    List<Mishap> mishaps = MessageDeliveryFaults.readFromLogs(logs, NODES);
    Latency quiet = Latency.quiet(Optional.empty(), mishaps);
    try (MessageLog again = new MessageLog(folder)) {
      converse(post(Optional.of(quiet), again));
    }

    assertTrue(mishaps.stream().anyMatch(mishap -> mishap.lateMicros().isEmpty()));
    assertEquals(then, seen);
  }

  @Test
  void are_none_where_servers_talk_over_a_relay_that_knows_no_messages() throws Exception {
    assertEquals(List.of(), MessageDeliveryFaults.readFromLogs(folder, NODES));
  }

  @Test
  void are_none_where_a_cut_took_a_message_or_all_arrived_in_order() throws Exception {
    MessageLog log = new MessageLog(folder);
    MessageNetwork post = post(Optional.of(Latency.parse("5ms")), log);
    post.send("n1", "n2", JsonNodeFactory.instance.objectNode());
    pass(Duration.ofMillis(10));
    post.drop(new Grudge(Map.of("n2", Set.of("n1"))));
    post.send("n1", "n2", JsonNodeFactory.instance.objectNode());
    pass(Duration.ofMillis(10));
    log.close();

    assertEquals(List.of(), MessageDeliveryFaults.readFromLogs(folder, NODES));
  }

  private MessageNetwork post(Optional<Latency> latency, MessageLog log) {
    MessageNetwork post = new MessageNetwork(time, NODES, latency, 7, log);
    NODES.forEach(name ->
        post.register(name, message -> seen.add(name + " " + message.path("text").asString())));
    return post;
  }

  /** Pairs close enough to overtake one another, and far from the next pair. */
  private void converse(MessageNetwork post) {
    for (int pair = 0; pair < 60; pair++) {
      for (String which : List.of("a", "b")) {
        post.send("n1", "n2", JsonNodeFactory.instance.objectNode().put("text", pair + which));
      }
      pass(Duration.ofMillis(50));
    }
  }

  private void pass(Duration some) {
    boolean[] over = {false};
    time.after(some.toNanos(), () -> over[0] = true);
    time.runUntil(() -> over[0]);
  }
}
