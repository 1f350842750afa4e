package minos.docker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import minos.docker.engine.ContainerLogs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.testcontainers.dockerclient.TransportConfig;

/** With an engine of our own on this machine, which refuses to give any logs. */
@DisplayName("The log of a container")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ContainerLogsTest {
  private HttpServer server;
  private Engine engine;
  private volatile int refusal;

  @BeforeEach
  void start() throws Exception {

    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    engine =
        Engine.connect(
            List.of(
                TransportConfig.builder()
                    .dockerHost(URI.create("tcp://127.0.0.1:" + server.getAddress().getPort()))
                    .build()));
  }

  @AfterEach
  void stop() {
    engine.close();
    server.stop(0);
  }

  @Test
  void is_empty_while_the_engine_removes_it() {
    refusal = 409;

    assertEquals("", ContainerLogs.readAll(engine, "n1"));
  }

  @Test
  void is_empty_once_it_is_removed() {
    refusal = 404;

    assertEquals("", ContainerLogs.readAll(engine, "n1"));
  }

  @Test
  void is_an_error_if_the_engine_fails() {
    refusal = 500;

    assertThrows(InternalServerErrorException.class, () -> ContainerLogs.readAll(engine, "n1"));
  }

  private void answer(HttpExchange request) throws IOException {
    boolean logs = request.getRequestURI().getPath().endsWith("/logs");
    byte[] body =
        (logs ? "{\"message\": \"container is dead\"}" : "{\"ApiVersion\": \"1.44\"}")
            .getBytes(UTF_8);
    request.getResponseHeaders().add("Content-Type", "application/json");
    request.sendResponseHeaders(logs ? refusal : 200, body.length);
    request.getResponseBody().write(body);
    request.close();
  }
}
