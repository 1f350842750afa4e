package minos.store.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The HTTP client")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HttpClientPoolTest {
  @Test
  void logs_in_with_the_password_of_a_url_unless_a_header_does() throws IOException {
    List<String> logins = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          logins.addAll(exchange.getRequestHeaders().get("Authorization"));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    URI uri = URI.create("http://me:a+b%40c@127.0.0.1:" + server.getAddress().getPort() + "/");
    try (HttpClientPool pool = new HttpClientPool(Optional.empty())) {
      for (Map<String, String> headers :
          List.<Map<String, String>>of(Map.of(), Map.of("authorization", "Bearer x"))) {
        HttpClientPool.Request request =
            new HttpClientPool.Request("GET", uri, headers, Optional.empty());
        assertEquals(204, pool.send(request, Duration.ofSeconds(20)).status());
      }
    } finally {
      server.stop(0);
    }

    assertEquals(List.of("Basic bWU6YStiQGM=", "Bearer x"), logins);
  }
}
