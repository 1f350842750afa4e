package minos.store.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import minos.store.http.HttpServerConnection.DeadlineStream;
import org.junit.jupiter.api.Test;

class DeadlineStreamTest {
  @Test
  void times_out_although_the_server_keeps_sending() throws Exception {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
        Socket server = listener.accept()) {
      server.getOutputStream().write(new byte[3]);
      assertEquals(0, client.getInputStream().read()); // so all bytes have arrived
      DeadlineStream response = new DeadlineStream(client);
      response.expectHeaderWithin(Duration.ZERO);

      assertEquals(1, response.read(new byte[1]));
      assertThrows(SocketTimeoutException.class, () -> response.read(new byte[1]));
    }
  }
}
