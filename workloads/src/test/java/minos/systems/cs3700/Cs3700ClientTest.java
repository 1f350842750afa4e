package minos.systems.cs3700;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.process.message.MessageLog;
import minos.process.message.MessageNetwork;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("A read that a replica of the course CS3700 redirects")
@DisplayNameGeneration(ReplaceUnderscores.class)
class Cs3700ClientTest {
  private static final String FOLLOWER = "n0";
  private static final String LEADER = "n1";
  private static final List<String> NODES = List.of(FOLLOWER, LEADER);

  @TempDir private Path folder;
  private final VirtualTime time = new VirtualTime();
  private final Cs3700Protocol protocol = new Cs3700Protocol(NODES);

  @Test
  void is_sent_again_to_the_leader() {
    assertEquals(List.of(new Completion(Op.Type.OK, 7L, Map.of("node", LEADER))), read(NODES));
  }

  @Test
  void fails_at_once_if_that_leader_has_exited() {
    Map<String, Object> extra = Map.of("node", FOLLOWER, "error", "redirected to n1");

    assertEquals(List.of(new Completion(Op.Type.FAIL, null, extra)), read(List.of(FOLLOWER)));
  }

  /** Returns the completions within the first second. */
  private List<Completion> read(List<String> running) {
    try (MessageLog log = new MessageLog(folder)) {
      MessageNetwork network = new MessageNetwork(time, NODES, Optional.empty(), 1, log);
      for (String node : running) {
        network.register(node, request -> network.send(node, "client-0", response(node, request)));
      }
      List<Completion> completions = new ArrayList<>();
      Op read = new Invocation("read", 1L, null).op(0, 0, 0);
      protocol.openClient(0, network).invoke(read, completions::add);
      AtomicBoolean over = new AtomicBoolean();
      time.after(Duration.ofSeconds(1).toNanos(), () -> over.set(true));
      time.runUntil(over::get);
      return completions;
    }
  }

  private ObjectNode response(String node, ObjectNode request) {
    ObjectNode response = request.deepCopy().put("leader", protocol.id(LEADER));
    return node.equals(LEADER)
        ? response.put("type", "ok").put("value", "7")
        : response.put("type", "redirect");
  }
}
