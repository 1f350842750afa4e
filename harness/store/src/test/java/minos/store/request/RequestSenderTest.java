package minos.store.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A request to a store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Timeout(30)
class RequestSenderTest {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final AtomicInteger received = new AtomicInteger();

  /** What a server does with a request that it has read. */
  private interface Reaction {
    void to(Socket client, ServerSocket server) throws IOException;
  }

  @Test
  void may_have_been_executed_by_a_server_that_died() throws IOException {
    RequestResult result =
        post((client, server) -> {
          server.close();
          client.close();
        });

    assertInstanceOf(RequestResult.NoAnswer.class, result);
  }

  @Test
  void is_not_sent_again_if_the_connection_is_closed() throws IOException {
    RequestResult result = post((client, server) -> client.close());

    assertEquals(new RequestResult.NoAnswer("connection closed without an answer"), result);
    assertEquals(1, received.get());
  }

  @Test
  void was_not_sent_if_nobody_listens() throws IOException {
    ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    closed.close();

    assertEquals(new RequestResult.NotSent("connection refused"), post(closed.getLocalPort()));
  }

  @Test
  void has_no_answer_if_the_server_stays_silent() throws IOException {
    assertEquals(
        new RequestResult.NoAnswer("no answer within 500 ms"), post((client, server) -> {}));
  }

  @Test
  void has_no_answer_if_the_server_stops_within_it() throws IOException {
    String half = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n1";

    RequestResult result =
        post((client, server) ->
            client.getOutputStream().write(half.getBytes(StandardCharsets.US_ASCII)));

    assertInstanceOf(RequestResult.NoAnswer.class, result);
  }

  @Test
  void has_no_answer_if_the_leader_dies_within_a_redirected_answer_without_a_length()
      throws IOException {
    try (ServerSocket follower = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        ServerSocket leader = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        RequestSender sender = new RequestSender(Path.of("."), Optional.empty())) {
      String redirect = "HTTP/1.0 302 Found\r\nLocation: " + urlOf(leader) + "\r\n\r\n";
      String noLeader = "HTTP/1.0 503 No leader\r\n\r\n";
      Reaction redirects =
          (client, server) -> answerAndClose(client, leader.isClosed() ? noLeader : redirect);
      Reaction dies =
          (client, server) -> {
            server.close();
            answerAndClose(client, "HTTP/1.0 200 OK\r\n\r\n12");
          };
      Thread unusedFollower = Thread.startVirtualThread(() -> serve(follower, redirects));
      Thread unusedLeader = Thread.startVirtualThread(() -> serve(leader, dies));
      RequestDescription read =
          new RequestDescription(
              new RequestTemplate.Http(
                  "GET", new TextTemplate(urlOf(follower)), Optional.empty(), Map.of()),
              /* mayChangeState= */ false,
              /* returnsValue= */ true,
              List.of(),
              List.of(),
              List.of(),
              Optional.empty());

      assertEquals(
          new RequestResult.NoAnswer("the response states no length, and may have been cut off"),
          sender.sendAndCheckCompleteness(
              read, Map.of(), Duration.ofSeconds(10), new ExchangeLog(0)));
    }
  }

  @Test
  @Tag("long")
  void has_no_answer_if_its_command_leaves_a_program_that_could_write_more() {
    try (RequestSender sender = new RequestSender(Path.of("."), Optional.empty())) {
      RequestResult result =
          sender.runCommand(
              List.of("sh", "-c", "echo 1; sleep 1; sleep 20 &"), Duration.ofSeconds(15));

      assertInstanceOf(RequestResult.NoAnswer.class, result);
    }
  }

  private static String urlOf(ServerSocket server) {
    return "http://127.0.0.1:" + server.getLocalPort() + "/key";
  }

  private static void answerAndClose(Socket client, String response) throws IOException {
    try (client) {
      client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
    }
  }

  private RequestResult post(Reaction reaction) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      Thread unused = Thread.startVirtualThread(() -> serve(server, reaction));
      return post(server.getLocalPort());
    }
  }

  private static RequestResult post(int port) {
    TextTemplate url = new TextTemplate("http://127.0.0.1:" + port + "/add?value=1");
    try (RequestSender sender = new RequestSender(Path.of("."), Optional.empty())) {
      return sender.sendOnce(
          new RequestTemplate.Http("POST", url, Optional.empty(), Map.of()), Map.of(), PATIENCE);
    }
  }

  private void serve(ServerSocket server, Reaction reaction) {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
        String line = in.readLine();
        while (line != null && !line.isEmpty()) {
          line = in.readLine();
        }
        int unused = received.incrementAndGet();
        reaction.to(client, server);
      } catch (IOException e) {
        // The test is over.
      }
    }
  }
}
