package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import minos.raft.NodeId;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.TrafficCounters;

/** Opens client connections. */
final class ClientSockets {
  /**
   * How often an idle client pings, since servers close a connection that is silent for half a
   * minute.
   */
  static final Duration PING_INTERVAL = Duration.ofSeconds(5);

  private static final int CONNECT_TIMEOUT_MILLIS = 1000;

  /** Servers answer pings, so a connection that is silent for this long is dead. */
  private static final int READ_TIMEOUT_MILLIS = 12_000;

  private static final int BUFFER_BYTES = 64 << 10;

  private ClientSockets() {}

  /** Opens a long-lived connection and starts the {@link #handshake}. */
  static FrameStream connect(
      Socket socket,
      InetSocketAddress address,
      Optional<NodeId> expectedServer,
      Credentials credentials)
      throws IOException {
    socket.connect(address, CONNECT_TIMEOUT_MILLIS);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    return handshake(socket, expectedServer, credentials);
  }

  /**
   * Starts TLS if configured, and buffers the Hello frame until the next flush.
   *
   * @param expectedServer the expected server; empty for any
   */
  static FrameStream handshake(
      Socket socket, Optional<NodeId> expectedServer, Credentials credentials) throws IOException {
    socket.setTcpNoDelay(true);
    Socket secured = credentials.secureOutgoing(socket, expectedServer.map(NodeId::name));
    FrameStream stream = new FrameStream(secured, socket, BUFFER_BYTES, new TrafficCounters());
    // The sender is empty, since only servers identify themselves.
    stream.write(new Frame.Hello(Optional.empty(), /* to= */ expectedServer, credentials.token()));
    return stream;
  }
}
