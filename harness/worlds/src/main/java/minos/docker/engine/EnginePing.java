package minos.docker.engine;

import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Pings an engine's Unix socket in about a millisecond. Avoids Docker's client, which is slow to
 * load and has no timeout for Unix sockets.
 */
public final class EnginePing {
  private static final ByteBuffer PING =
      StandardCharsets.US_ASCII.encode("GET /_ping HTTP/1.0\r\n\r\n").asReadOnlyBuffer();

  private EnginePing() {}

  /**
   * Why the endpoint does not respond; empty if it responds. TCP endpoints are not checked.
   *
   * @param timeout how long to wait for a busy engine
   */
  public static Optional<String> whyUnreachable(URI endpoint, Duration timeout) {
    String scheme = String.valueOf(endpoint.getScheme());
    if (!scheme.equals("unix")) {
      return scheme.equals("tcp")
          ? Optional.empty()
          : Optional.of("must be unix:///path, tcp://host:port or ssh://host");
    }
    Path socket = Path.of(endpoint.getPath());
    if (!Files.exists(socket)) {
      return Optional.of("no such socket");
    }
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        Selector selector = Selector.open()) {
      channel.write(PING.duplicate());
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ);
      boolean hasResponded = selector.select(timeout.toMillis()) > 0;
      return hasResponded
          ? Optional.empty()
          : Optional.of("no response within " + timeout.toMillis() + " ms");
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage());
      return Optional.of(
          reason.contains("denied")
              ? "permission denied: run as root or join the group docker"
              : reason);
    }
  }
}
