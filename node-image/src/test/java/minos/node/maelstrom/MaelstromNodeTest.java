package minos.node.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import minos.node.json.JsonFields;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The reference as a program for Maelstrom")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MaelstromNodeTest {
  private static final long MS = 1_000_000;
  private static final List<String> NAMES = List.of("n1", "n2", "n3");

  private final Map<String, MaelstromNode> nodes = new LinkedHashMap<>();
  private final Deque<String> wire = new ArrayDeque<>();
  private final List<String> answers = new ArrayList<>();
  private final Set<String> unreachable = new TreeSet<>();
  private int copies = 1;
  private long nanos;

  MaelstromNodeTest() {
    List<NodeId> servers = NAMES.stream().map(NodeId::new).toList();
    for (NodeId self : servers) {
      RaftConfig config =
          new RaftConfig(self, servers, RaftTimeouts.DEFAULT, 1 << 16, self.hashCode());
      nodes.put(self.name(), new MaelstromNode(config, RaftRules.OF_THE_PAPER, 0, wire::addLast));
    }
    pass(2000);
  }

  @Test
  void answers_whoever_was_asked_wherever_the_leader_is() {
    ask("n1", 1, "\"type\":\"write\",\"key\":7,\"value\":[1,\"two\"]");
    pass(100);
    ask("n2", 2, "\"type\":\"read\",\"key\":7");
    ask("n3", 3, "\"type\":\"read\",\"key\":8");
    pass(100);

    assertEquals(
        List.of(
            "n1 {\"type\":\"write_ok\",\"in_reply_to\":1}",
            "n2 {\"type\":\"read_ok\",\"in_reply_to\":2,\"value\":[1,\"two\"]}",
            "n3 {\"type\":\"error\",\"in_reply_to\":3,\"code\":20,\"text\":\"key does not exist:"
                + " 8\"}"),
        answers.stream().sorted().toList());
  }

  @Test
  void swaps_only_what_is_there_as_expected() {
    ask(
        "n1",
        1,
        "\"type\":\"cas\",\"key\":\"x\",\"from\":0,\"to\":5,\"create_if_not_exists\":true");
    pass(100);
    ask("n1", 2, "\"type\":\"cas\",\"key\":\"x\",\"from\":5,\"to\":6");
    pass(100);
    ask("n1", 3, "\"type\":\"cas\",\"key\":\"x\",\"from\":5,\"to\":7");
    ask("n1", 4, "\"type\":\"cas\",\"key\":\"y\",\"from\":5,\"to\":7");
    pass(100);

    assertEquals(
        List.of(
            "n1 {\"type\":\"cas_ok\",\"in_reply_to\":1}",
            "n1 {\"type\":\"cas_ok\",\"in_reply_to\":2}",
            "n1 {\"type\":\"error\",\"in_reply_to\":3,\"code\":22,"
                + "\"text\":\"expected 5, found 6\"}",
            "n1 {\"type\":\"error\",\"in_reply_to\":4,\"code\":20,"
                + "\"text\":\"key does not exist: \\\"y\\\"\"}"),
        answers);
  }

  @Test
  void does_once_what_the_network_brings_twice() {
    copies = 2;
    NAMES.forEach(name -> ask(name, 1, "\"type\":\"write\",\"key\":1,\"value\":1"));
    pass(100);
    ask("n1", 2, "\"type\":\"cas\",\"key\":1,\"from\":1,\"to\":2");
    ask("n2", 3, "\"type\":\"cas\",\"key\":1,\"from\":1,\"to\":2");
    ask("n3", 4, "\"type\":\"cas\",\"key\":1,\"from\":1,\"to\":2");
    pass(100);

    assertEquals(1, answers.stream().filter(answer -> answer.contains("cas_ok")).count());
    assertEquals(6, answers.size(), answers::toString);
  }

  @Test
  void says_that_it_has_not_happened_where_nobody_leads() {
    unreachable.addAll(NAMES);
    pass(3000);
    ask("n1", 1, "\"type\":\"write\",\"key\":7,\"value\":1");
    pass(3000);

    assertTrue(answers.getFirst().contains("\"code\":11"), answers::toString);
  }

  @Test
  void keeps_serving_after_a_request_without_a_key() {
    ask("n1", 1, "\"type\":\"read\"");
    pass(100);
    ask("n1", 2, "\"type\":\"write\",\"key\":7,\"value\":1");
    pass(100);

    assertTrue(answers.getFirst().contains("\"code\":12"), answers::toString);
    assertTrue(answers.getLast().contains("write_ok"), answers::toString);
  }

  @Test
  void refuses_what_is_no_message() {
    MaelstromNode node = Objects.requireNonNull(nodes.get("n1"));

    for (String text : List.of("{}", "{\"src\":\"c1\"}", "{\"src\":\"c1\",\"body\":{}}")) {
      assertThrows(IllegalArgumentException.class, () -> node.receive(JsonFields.of(text)), text);
    }
  }

  private void ask(String node, int id, String body) {
    String message = "{\"src\":\"c1\",\"body\":{\"msg_id\":" + id + "," + body + "}}";
    Objects.requireNonNull(nodes.get(node)).receive(JsonFields.of(message));
  }

  /** A millisecond at a time. */
  private void pass(int millis) {
    for (int each = 0; each < millis; each++) {
      nanos += MS;
      nodes.values().forEach(node -> node.tick(nanos));
      while (!wire.isEmpty()) {
        deliver(wire.removeFirst());
      }
    }
  }

  private void deliver(String line) {
    JsonFields message = JsonFields.of(line);
    MaelstromNode target = nodes.get(message.string("dest"));
    if (target == null) {
      answers.add(message.string("src") + " " + message.object("body"));
    } else if (!unreachable.contains(message.string("src"))) {
      for (int copy = 0; copy < copies; copy++) {
        target.receive(message);
      }
    }
  }
}
