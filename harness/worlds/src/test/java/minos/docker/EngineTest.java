package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.dockerclient.TransportConfig;

@DisplayName("An engine that does not answer")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class EngineTest {
  /** Far more than is promised, for busy machines; without a limit the test would never end. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Test
  void is_named_where_there_is_no_socket(@TempDir Path folder) {
    URI endpoint = URI.create("unix://" + folder.resolve("none.sock"));

    assertEquals(
        "no Docker engine responds (" + endpoint + ": no such socket)", lastErrorLine(endpoint));
  }

  @Test
  void is_named_where_its_address_is_none() {
    assertEquals(
        "no Docker engine responds (foo: must be unix:///path, tcp://host:port or ssh://host)",
        lastErrorLine(URI.create("foo")));
  }

  @Test
  void is_named_where_nobody_listens(@TempDir Path folder) throws IOException {
    Path socket = folder.resolve("dead.sock");
    listening(socket).close();

    String lastErrorLine = lastErrorLine(URI.create("unix://" + socket));

    assertTrue(lastErrorLine.contains("Connection refused"), lastErrorLine);
  }

  @Test
  @Tag("long")
  void is_given_up_soon_where_it_accepts_and_is_silent(@TempDir Path folder) throws IOException {
    Path socket = folder.resolve("mute.sock");
    try (ServerSocketChannel mute = listening(socket)) {
      String lastErrorLine =
          assertTimeoutPreemptively(PATIENCE, () -> lastErrorLine(URI.create("unix://" + socket)));

      assertTrue(lastErrorLine.contains("no response within"), lastErrorLine);
      assertTrue(mute.isOpen());
    }
  }

  @Test
  void is_explained_in_one_line_of_its_own_words() {
    RuntimeException failure =
        new IllegalStateException(
            "outer",
            new IllegalStateException("Status 500: {\"message\":\"driver \\\"x\\\"\\nfailed\"}\n"));

    assertEquals("driver \"x\"\\nfailed", Engine.reason(failure));
    assertEquals(
        "crun: permission denied",
        Engine.reason(
            new IllegalStateException(
                "Status 500: {\"cause\":\"OCI\",\"message\":\"crun: permission"
                    + " denied\",\"response\":500}\n")));
  }

  private static ServerSocketChannel listening(Path socket) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    return server;
  }

  private static String lastErrorLine(URI endpoint) {
    Engine.Unreachable failure =
        assertThrows(
            Engine.Unreachable.class,
            () -> Engine.connect(List.of(TransportConfig.builder().dockerHost(endpoint).build())));
    return String.valueOf(failure.getMessage());
  }
}
