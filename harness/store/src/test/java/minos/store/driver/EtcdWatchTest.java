package minos.store.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import minos.check.anomaly.Isolation;
import minos.store.http.ConnectionSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A watch of etcd")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EtcdWatchTest {
  private static final String STREAM =
      """
      {"result": {"header": {"revision": "9"}, "watch_id": "-1"}}
      {"result": {"header": {"revision": "9"}, "created": true}}
      {"result": {"header": {"revision": "9"}, "watch_id": "1", "created": true}}
      {"result": {"header": {"revision": "9"}, "watch_id": "1", "canceled": true}}
      {"result": {"events": [{"type": "DELETE", "kv": {"key": "cGE=", "mod_revision": "8"}}]}}
      {"result": {"header": {"revision": "10"}, "watch_id": "-1"}}
      """;

  @Test
  void takes_nothing_from_before_its_creation_or_for_other_watches() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(STREAM.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    var etcd = new DriverSettings.Server("n1", "http://127.0.0.1:" + server.getAddress().getPort());
    var settings =
        new DriverSettings(
            List.of(etcd), "", "", Isolation.STRICT_SERIALIZABLE, ConnectionSettings.DEFAULT, "");
    List<List<?>> taken = new ArrayList<>();

    try (EtcdGateway gateway = new EtcdGateway(settings);
        EtcdWatch watch = new EtcdWatch(gateway, etcd, "p", 7, true, 1)) {
      while (!watch.hasEnded()) {
        taken.addAll(watch.drain(Duration.ofMillis(10)));
      }
    } finally {
      server.stop(0);
    }

    assertEquals("[[8, null, a], [10]]", taken.toString());
  }
}
