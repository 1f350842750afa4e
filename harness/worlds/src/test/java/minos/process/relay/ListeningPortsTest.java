package minos.process.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.host.cluster.ServerLocation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/** This process is the server n1. */
@DisplayName("A server is reached where it listens")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ListeningPortsTest {
  private static final String ADDRESS = "127.0.1.1";

  @BeforeEach
  void needsLinux() {
    assumeTrue(ConnectionOwners.isSupported(), "only Linux tells who listens");
  }

  @Test
  void at_127_0_0_1_if_it_listens_only_there() throws Exception {
    assertEquals("127.0.0.1", reachedAt("127.0.0.1"));
  }

  @Test
  void at_its_own_address_if_it_uses_that() throws Exception {
    assertEquals(ADDRESS, reachedAt(ADDRESS));
  }

  @Test
  void at_its_own_address_if_it_listens_at_all() throws Exception {
    assertEquals(ADDRESS, reachedAt("0.0.0.0"));
  }

  private static String reachedAt(String bound) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(bound))) {
      Map<String, Integer> ports = Map.of("client", socket.getLocalPort());
      ServerLocation server =
          new ServerLocation("n1", 1, ADDRESS, Path.of("."), ports, Map.of(), Set.of());
      long self = ProcessHandle.current().pid();

      server.recordListeningPorts(
          new ConnectionOwners(() -> Map.of("n1", List.of(self))).listeningPorts());

      return server.addressFor(List.of("client"));
    }
  }
}
