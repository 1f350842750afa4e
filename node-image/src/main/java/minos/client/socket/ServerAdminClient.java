package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;

/**
 * Sends {@link ServerAdminRequest}s to a particular server, each over a new connection.
 *
 * @param credentials this client's credentials
 * @param timeout applies to connecting, and again to waiting for the answer
 */
public record ServerAdminClient(Credentials credentials, Duration timeout) {
  /**
   * Sends a request and waits for the answer.
   *
   * @throws IOException if there is no answer, with the reason in a few words
   */
  public ServerAdminResponse send(InetSocketAddress server, ServerAdminRequest request)
      throws IOException {
    if (server.isUnresolved()) {
      throw new IOException("host not found: " + server.getHostString());
    }
    try (Socket socket = new Socket()) {
      socket.connect(server, (int) timeout.toMillis());
      socket.setSoTimeout((int) timeout.toMillis());
      FrameStream stream =
          ClientSockets.handshake(socket, /* expectedServer= */ Optional.empty(), credentials);
      stream.write(new Frame.Admin(request));
      stream.flush();
      if (stream.read(Frame.MAX_BYTES) instanceof Frame.AdminAnswer(ServerAdminResponse response)) {
        return response;
      }
      throw new MalformedBytesException("unexpected response");
    }
  }
}
