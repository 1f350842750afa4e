package minos.node.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The process of a program for Maelstrom")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MaelstromProcessTest {
  @Test
  void says_that_it_is_there_passes_over_what_is_no_message_and_ends_with_its_input()
      throws Exception {
    String init =
        "{\"id\":0,\"src\":\"c0\",\"dest\":\"n1\",\"body\":"
            + "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n1\",\"node_ids\":[\"n1\",\"n2\"]}}";
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> log = new ArrayList<>();

    MaelstromProcess.run(
        MaelstromProcess.parse(List.of("--maelstrom")),
        RaftRules.OF_THE_PAPER,
        new ByteArrayInputStream((init + "\nnonsense\n").getBytes(StandardCharsets.UTF_8)),
        new PrintStream(out, true, StandardCharsets.UTF_8),
        log::add);

    assertEquals(
        "{\"src\":\"n1\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}",
        out.toString(StandardCharsets.UTF_8).lines().findFirst().orElse(""));
    assertTrue(log.getFirst().startsWith("ignored an invalid message: "), log::toString);
  }

  @Test
  void takes_its_options_before_the_word_that_says_what_it_is() {
    InMemoryServerOptions options =
        MaelstromProcess.parse(List.of("--flaw", "RD01", "--heartbeat-ms", "20", "--maelstrom"));

    assertEquals(
        new InMemoryServerOptions(Optional.of("RD01"), RaftTimeouts.ofMillis(300, 20)), options);
    assertThrows(
        IllegalArgumentException.class,
        () -> MaelstromProcess.parse(List.of("--maelstrom", "--flaw")));
  }
}
