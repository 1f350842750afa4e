package minos.local;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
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
  /** Neither the kernel nor a Minos in another test hands out the ports from here on. */
  private static final int UNASSIGNED_PORTS_START = 31_900;

  @Test
  void has_no_listener() throws IOException {
    try (ServerSocket server = new ServerSocket(0)) {
      assertFalse(FreePorts.reserve(server.getLocalPort()));
    }
  }

  @Test
  void is_in_a_block_that_no_other_process_can_claim() throws IOException {
    int block = blockOf(FreePorts.allocate());

    assertThrows(BindException.class, () -> claim(block).close());
  }

  @Test
  void is_in_no_block_that_another_process_has_claimed() throws IOException {
    try (DatagramSocket other = claimAfter(blockOf(FreePorts.allocate()))) {
      for (int i = 0; i < 200; i++) {
        assertNotEquals(other.getLocalPort(), blockOf(FreePorts.allocate()));
      }
    }
  }

  private static int blockOf(int port) {
    return port - port % 50;
  }

  private static DatagramSocket claim(int block) throws IOException {
    return new DatagramSocket(block, InetAddress.getLoopbackAddress());
  }

  private static DatagramSocket claimAfter(int block) throws IOException {
    try {
      return claim(block + 50);
    } catch (BindException e) {
      return claimAfter(block + 50);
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
    int binds = 0;

    for (int probe = 0; !starts.isDone(); probe++) {
      int port = UNASSIGNED_PORTS_START + probe % 100;
      if (FreePorts.reserve(port)) {
        assertDoesNotThrow(() -> new ServerSocket(port).close());
        binds++;
      }
    }

    starts.get();
    assertNotEquals(0, binds);
  }
}
