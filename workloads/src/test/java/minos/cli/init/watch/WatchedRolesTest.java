package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cli.init.project.DescriptionText;
import minos.cluster.StoreChoices;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Watched servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WatchedRolesTest {
  private static final List<WatchedServer> ROUTED =
      List.of(server("router.py", 8000), server("shard1.py", 8080), server("shard2.py", 8081));

  private final DescriptionText text = new DescriptionText();

  private static WatchedServer server(String script, int port) {
    return new WatchedServer(
        List.of(),
        List.of("python3", script, "" + port),
        Path.of(""),
        List.of(port),
        Optional.empty());
  }

  private String withoutComments() {
    return text.toString().replaceAll("#.*", "").replaceAll("\\s+", " ").strip();
  }

  @Test
  void that_are_told_of_no_peer_keep_their_ports() {
    WatchedServer joiner =
        new WatchedServer(
            List.of(),
            List.of("kv", "--join", "localhost:8000"),
            Path.of(""),
            List.of(8082),
            Optional.empty());
    assertFalse(ROUTED.getLast().knowsOf(ROUTED.getFirst()));
    assertTrue(joiner.knowsOf(ROUTED.getFirst()));

    WatchedPorts.of(ROUTED.subList(1, 3), 0, /* firstServer= */ 1).describe(text, "", false);
    text.line("command: ./kv {client}\nclient: {redis: '{address}:{client}'}");

    StoreDescription store =
        StoreDescriptionParser.read("kv.yaml", text.toString(), Path.of(""), StoreChoices.NONE);
    assertEquals(
        OptionalInt.of(8080),
        store
            .roleOf("n2")
            .initialVersion("n2")
            .server()
            .ports()
            .getFirst()
            .numberOnNode(2, Map.of()));
  }

  @Test
  void have_one_role_if_the_examples_ask_each_program() {
    new WatchedRoles(ROUTED, ROUTED.subList(0, 2)).describe(text, role -> "command: any");

    assertEquals("roles: {server: {count: 3}} command: any", withoutComments());
  }

  @Test
  void behind_a_router_share_a_role_without_clients() {
    new WatchedRoles(ROUTED, ROUTED.subList(0, 1))
        .describe(text, role -> "command: " + role.servers().getFirst().commandLine().get(1));

    assertEquals(
        "roles: role-1: count: 1 command: router.py role-2: count: 2 after: [role-1] command:"
            + " shard1.py clients: [role-1]",
        withoutComments());
    assertTrue(text.toString().contains("OPEN: do the other roles serve clients"), text::toString);
  }
}
