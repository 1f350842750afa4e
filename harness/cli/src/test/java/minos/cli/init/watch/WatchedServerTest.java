package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.process.relay.ConnectionOwners;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class WatchedServerTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void a_connection_to_one_server_shows_the_peer_port_of_all() throws IOException {
    try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket link = new Socket(peer.getInetAddress(), peer.getLocalPort())) {
      Set<Integer> connected = ConnectionOwners.remotePorts(List.of(ProcessHandle.current().pid()));

      assertEquals(
          List.of(server(2, link.getPort()), server(4, 3)),
          WatchedServer.withPeerPortsLast(
              List.of(server(link.getPort(), 2), server(3, 4)), connected));
    }
  }

  private static WatchedServer server(Integer... ports) {
    return new WatchedServer(List.of(), List.of(), Path.of("."), List.of(ports), Optional.empty());
  }
}
