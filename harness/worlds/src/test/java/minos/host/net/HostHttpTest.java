package minos.host.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("An HTTP request that a shell sends")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HostHttpTest {
  @Test
  void arrives_as_it_is_in_every_locale() throws Exception {
    String body = "it's 100%s \\n";
    String request =
        "POST /%%20?a=%%25 HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s".formatted(body.length(), body);
    HttpServer echo = echo();
    Locale usual = Locale.getDefault();
    try {
      Locale.setDefault(Locale.GERMANY);
      String script =
          HostHttp.script(echo.getAddress().getPort(), request, Duration.ofMillis(9_500));

      CommandResult sent = LocalProgram.of("bash", "-s").run(Duration.ofSeconds(20), script);

      assertEquals(
          "/%20?a=%25 " + body, HostHttp.Response.parse(sent.output()).body(), sent::toString);
    } finally {
      Locale.setDefault(usual);
      echo.stop(0);
    }
  }

  /** Answers with the address and the body of each request. */
  private static HttpServer echo() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          byte[] answer = (exchange.getRequestURI() + " " + body).getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    server.start();
    return server;
  }
}
