package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.cluster.Client;
import minos.cluster.ClientContractViolationException;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.history.Op;
import minos.store.ExecSystem;
import minos.time.RealTime;
import minos.time.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An answer that is large, or cannot be interpreted")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class LargeAnswerTest {
  private static final int LARGE = 2_000_000;
  private static final int TOO_LARGE = (64 << 20) + 1;
  private static final String WRITE =
      "write: {http: 'PUT http://{address}:{client}/{key}', body: '{value}'}\n";

  private final Map<String, byte[]> data = new ConcurrentHashMap<>();
  private final AtomicInteger readsUntilGarbage = new AtomicInteger(1);
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile int garbageBytes;

  @TempDir private Path folder = Path.of(".");

  LargeAnswerTest() throws IOException {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** Is a correct store, but for one read. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(200, 0);
      if (exchange.getRequestMethod().equals("PUT")) {
        data.put(key, body);
      } else if (readsUntilGarbage.decrementAndGet() != 0) {
        exchange.getResponseBody().write(data.getOrDefault(key, new byte[0]));
      } else {
        byte[] part = "x".repeat(1 << 16).getBytes(StandardCharsets.UTF_8);
        for (int left = garbageBytes; left > 0; left -= part.length) {
          exchange.getResponseBody().write(part, 0, Math.min(left, part.length));
        }
      }
    }
  }

  @ParameterizedTest(name = "{0} bytes: exit code {1}")
  @CsvSource({
    LARGE + ", " + ExitCode.INVALID + ", xxx",
    TOO_LARGE + ", " + ExitCode.UNKNOWN + ", more than 64 MiB"
  })
  void does_not_let_a_run_pass(int bytes, int exitCode, String message) throws IOException {
    garbageBytes = bytes;
    readsUntilGarbage.set(5);

    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(
            List.of(
                "run",
                "--system=exec",
                "--program=" + describe("http"),
                "--results=" + folder.resolve("results"),
                "--time=1s",
                "--seed=1"));

    assertEquals(exitCode, result.exitCode(), result.text());
    assertTrue(result.text().replaceAll("\\s+", " ").contains(message), result.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "command", "program"})
  void is_read_and_shortened_for_the_history(String client) throws Exception {
    garbageBytes = LARGE;

    String outcome = read(client);

    assertTrue(outcome.matches("OK x{100}\\.\\.\\. \\(2000000 characters\\)"), outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "command", "program", "etcd"})
  void ends_the_run_if_it_exceeds_the_limit(String client) throws Exception {
    garbageBytes = TOO_LARGE;

    String outcome = read(client);

    assertTrue(outcome.matches("ended: .*more than 64 MiB.*"), outcome);
  }

  @ParameterizedTest
  @CsvSource({"json, which is not JSON", "etcd, but no JSON object"})
  void ends_the_run_if_it_succeeds_without_a_result(String client, String why) throws Exception {
    garbageBytes = 3;

    String outcome = read(client);

    assertTrue(outcome.startsWith("ended: Minos cannot check the answer of n1 to read 1"), outcome);
    assertTrue(outcome.contains(why), outcome);
  }

  @Test
  void is_an_empty_set_if_it_is_empty() throws Exception {
    assertEquals("OK []", read("http", Map.of("object", "set")));
  }

  private String read(String client) throws Exception {
    return read(client, Map.of());
  }

  /** Reads until that succeeds or ends the run, but only twice. */
  private String read(String kind, Map<String, Object> extra) throws Exception {
    Time time = new RealTime();
    Setup setup = new Setup("test", new Deployment("exec", World.ATTACH, 1, List.of(), ""), 1);
    List<Client.Completion> ended = new ArrayList<>();
    try (Cluster cluster = new ExecSystem().bringing(List.of(describe(kind))).start(setup, time);
        Client client = cluster.open(0)) {
      while (ended.size() < 2 && ended.stream().noneMatch(it -> it.type() == Op.Type.OK)) {
        int before = ended.size();
        client.invoke(new Op(0, 0, 0, Op.Type.INVOKE, "read", 1L, null, extra), ended::add);
        assertTrue(time.await(Duration.ofSeconds(60), () -> ended.size() > before));
      }
      return ended.getLast().type() + " " + ended.getLast().value();
    } catch (ClientContractViolationException e) {
      return "ended: " + e.getMessage();
    }
  }

  private String describe(String client) throws IOException {
    String garbage = "head -c " + garbageBytes + " /dev/zero | tr '\\0' x\n";
    Files.writeString(folder.resolve("read.sh"), garbage);
    Files.writeString(
        folder.resolve("client.sh"),
        "read line\nprintf '{\"id\":1,\"type\":\"ok\",\"value\":\"'\n"
            + garbage
            + "echo '\"}'\nread line\n");
    String operations =
        switch (client) {
          case "http" -> WRITE + "read: {http: 'GET http://{address}:{client}/{key}'}";
          case "json" ->
              WRITE + "read: {http: 'GET http://{address}:{client}/{key}', value: /value}";
          case "command" -> WRITE + "read: {command: 'sh read.sh {key}'}";
          case "program" -> "client: sh client.sh\noperations: [read, write]";
          default -> "client: {etcd: 'http://{address}:{client}'}";
        };
    return Files.writeString(
            folder.resolve("store.yaml"),
            "attach: ['127.0.0.1:%s']\ntimeout: 30s\n%s\n"
                .formatted(server.getAddress().getPort(), operations))
        .toString();
  }
}
