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
import minos.wire.TrafficCounters;

/** Sends {@link ServerAdminRequest}s to a particular server, each over a new connection. */
public final class ServerAdminClient {
  private static final int BUFFER_BYTES = 8 << 10;

  private final Credentials credentials;
  private final int patienceMillis;

  /**
   * @param credentials of this client
   * @param patience time limit for the connection, and again for the answer
   */
  public ServerAdminClient(Credentials credentials, Duration patience) {
    this.credentials = credentials;
    this.patienceMillis = Math.toIntExact(patience.toMillis());
  }

  /**
   * Sends a request and waits for the answer.
   *
   * @param server its address
   * @throws IOException if there is no answer, with the reason in a few words
   */
  public ServerAdminResponse ask(InetSocketAddress server, ServerAdminRequest request)
      throws IOException {
    try (Socket socket = new Socket()) {
      socket.setTcpNoDelay(true);
      if (server.isUnresolved()) {
        throw new IOException("host not found: " + server.getHostString());
      }
      socket.connect(server, patienceMillis);
      socket.setSoTimeout(patienceMillis);
      Socket trusted = credentials.toServer(socket, Optional.empty());
      FrameStream stream = new FrameStream(trusted, socket, BUFFER_BYTES, new TrafficCounters());
      stream.write(new Frame.Hello(Optional.empty(), Optional.empty(), credentials.token()));
      stream.write(new Frame.Admin(request));
      stream.flush();
      if (stream.read(Frame.MAX_BYTES) instanceof Frame.AdminAnswer(ServerAdminResponse response)) {
        return response;
      }
      throw new MalformedBytesException("unexpected response");
    }
  }
}
