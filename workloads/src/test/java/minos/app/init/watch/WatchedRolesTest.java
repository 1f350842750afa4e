package minos.app.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import minos.app.init.project.DescriptionText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Watched servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WatchedRolesTest {
  private static WatchedServer server(String script, int port) {
    return new WatchedServer(
        List.of(), List.of("python3", script, "" + port), Path.of(""), List.of(port));
  }

  private static String roles(List<WatchedServer> servers, List<String> ownPorts) {
    DescriptionText text = new DescriptionText();
    new WatchedRoles(servers, servers.getFirst(), ownPorts)
        .describe(text, List.of("first", "other"));
    return text.toString().replaceAll("#.*", "").replaceAll("\\s+", " ").strip();
  }

  @Test
  void that_are_told_of_no_peer_keep_their_ports() {
    List<WatchedServer> servers = List.of(server("kv.py", 8000), server("kv.py", 8080));
    WatchedPorts ports = WatchedPorts.of(servers, 0);

    assertTrue(ports.lacksPeers("kv.py 8080"));
    assertFalse(ports.lacksPeers("kv.py 8080 --join localhost:8000"));
    assertEquals(
        "roles: server-1: command: first ports: [{client: 8000}] server-2: command: other ports:"
            + " [{client: 8080}] clients: [server-1, server-2]",
        roles(servers, ports.irregular()));
  }

  @Test
  void have_one_role_if_programs_and_ports_follow_their_numbers() {
    List<WatchedServer> servers = List.of(server("node1.py", 8001), server("node2.py", 8002));

    assertEquals(
        "roles: {server: {count: 2}}", roles(servers, WatchedPorts.of(servers, 0).irregular()));
  }

  @Test
  void behind_a_router_get_no_clients_and_the_description_says_so() {
    List<WatchedServer> servers = List.of(server("router.py", 8001), server("shard.py", 8002));
    DescriptionText text = new DescriptionText();

    new WatchedRoles(servers, servers.getFirst(), List.of()).describe(text, List.of("any"));

    assertTrue(
        text.toString().matches("(?s).*after: server-1\\nclients: \\[server-1] +# OPEN.*"),
        text.toString());
  }
}
