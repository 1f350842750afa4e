package minos.store.grpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Metadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GrpcConnectionTest {
  /** A frame of settings with MAX_CONCURRENT_STREAMS = 2^32 - 1. */
  private static final byte[] SETTINGS =
      HexFormat.of().parseHex("000006040000000000" + "0003ffffffff");

  @Test
  void sends_its_call_to_a_server_with_the_largest_limit_of_streams() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      GrpcConnection connection =
          new GrpcConnection("127.0.0.1:" + server.getLocalPort(), Optional.empty());
      assertFalse(connection.tryConnect(Duration.ZERO));
      try (Socket client = server.accept()) {
        client.getOutputStream().write(SETTINGS);
        assertTrue(connection.tryConnect(Duration.ofSeconds(30)));

        assertThrows(
            SocketTimeoutException.class,
            () ->
                connection.call(
                    "kv/Put",
                    true,
                    new Metadata(),
                    "payload".getBytes(StandardCharsets.UTF_8),
                    Duration.ofSeconds(2)));

        connection.close();
        assertTrue(
            new String(client.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
                .contains("payload"));
      }
    }
  }
}
