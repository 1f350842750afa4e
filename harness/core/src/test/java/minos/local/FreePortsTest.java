package minos.local;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A free port")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FreePortsTest {
  @Test
  void has_no_listener() throws IOException {
    try (ServerSocket server = listen(0)) {
      assertFalse(FreePorts.reserve(server.getLocalPort()));
    }
  }

  @Test
  void can_be_bound_at_once_while_another_thread_starts_processes() throws Exception {
    FutureTask<Boolean> starts =
        new FutureTask<>(() -> {
          for (int i = 0; i < 100; i++) {
            new ProcessBuilder("true").start().waitFor();
          }
          return true;
        });
    Thread.ofPlatform().start(starts);
    // Not allocate(): its ports may be promised to the servers of a test in another JVM.
    int port = unusedEphemeralPort();

    while (!starts.isDone()) {
      if (FreePorts.reserve(port)) {
        assertDoesNotThrow(() -> listen(port).close());
      }
    }
    starts.get();
  }

  private static int unusedEphemeralPort() throws IOException {
    try (ServerSocket server = listen(0)) {
      return server.getLocalPort();
    }
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, /* backlog= */ 1, InetAddress.getLoopbackAddress());
  }
}
