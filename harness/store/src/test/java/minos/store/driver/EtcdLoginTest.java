package minos.store.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import minos.check.anomaly.Isolation;
import minos.store.LoopbackHttpServer;
import minos.store.http.ConnectionSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@DisplayName("The client for an etcd with users")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EtcdLoginTest {
  private final AtomicReference<String> token = new AtomicReference<>("first");

  @RegisterExtension final LoopbackHttpServer server = new LoopbackHttpServer(this::answer);

  private void answer(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    boolean isLogin = exchange.getRequestURI().getPath().endsWith("authenticate");
    boolean isAccepted =
        isLogin
            ? request.contains("\"right\"")
            : token.get().equals(exchange.getRequestHeaders().getFirst("Authorization"));
    byte[] answer =
        (isAccepted ? "{\"token\":\"" + token + "\"}" : "{\"message\":\"who?\"}")
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(isAccepted ? 200 : 401, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  private DriverRun loggedIn(String password) {
    var etcd = new DriverSettings.Server("n1", "http://127.0.0.1:" + server.address().getPort());
    return new DriverRun(
        StoreProtocol.ETCD,
        new DriverSettings(
            List.of(etcd),
            "root",
            password,
            Isolation.STRICT_SERIALIZABLE,
            ConnectionSettings.DEFAULT,
            ""));
  }

  @Test
  void logs_in_again_when_its_token_has_expired() {
    try (DriverRun run = loggedIn("right")) {
      assertEquals("ok 7", run.outcome("register", "write", 7L));
      token.set("second");

      assertEquals("info: HTTP 401: who?", run.outcome("register", "write", 8L));
      assertEquals("ok 9", run.outcome("register", "write", 9L));
    }
  }

  @Test
  void has_sent_nothing_if_the_login_fails() {
    try (DriverRun run = loggedIn("wrong")) {
      assertEquals("fail: login failed: HTTP 401: who?", run.outcome("register", "write", 7L));
    }
  }
}
