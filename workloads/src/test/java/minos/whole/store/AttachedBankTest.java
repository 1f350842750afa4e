package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.json.JsonTrees;
import minos.local.Folders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("A correct bank that is running already, and has customers")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class AttachedBankTest {
  private static final Map<String, Long> CUSTOMERS = Map.of("0", 100L, "1", 100L, "2", 100L);
  private static final Pattern RANGE = Pattern.compile("keys of this run are \\d{16} to \\d{16}");

  private static final String BANK =
      """
      operations:
        transfer: {http: "POST http://{address}:{client}/transfer", body: "{value}"}
        read: {http: "GET http://{address}:{client}/all?from={key}"}
      """;
  private static final String COUNTERS =
      """
      operations:
        inc: {http: "POST http://{address}:{client}/inc", body: "{value}"}
        read: {http: "POST http://{address}:{client}/some", body: "{value}"}
      """;

  private final Map<String, Long> accounts = new ConcurrentHashMap<>(CUSTOMERS);
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** It has one thread, so each request is atomic. */
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  @TempDir private Path folder = Path.of(".");

  AttachedBankTest() throws IOException {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requests.add(path);
      JsonNode body =
          JsonTrees.parse(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      ObjectNode result = JsonTrees.newObject();
      switch (path) {
        case "/transfer" -> {
          accounts.merge(body.path("from").asString(), -body.path("amount").asLong(), Long::sum);
          accounts.merge(body.path("to").asString(), body.path("amount").asLong(), Long::sum);
        }
        case "/inc" -> result.put(body.asString(), accounts.merge(body.asString(), 1L, Long::sum));
        case "/some" ->
            body.forEach(key -> result.put(key.asString(), accounts.get(key.asString())));
        default -> accounts.forEach((key, balance) -> result.put(key, balance));
      }
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(result.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  private String store(String requestsOfOperations) throws IOException {
    return Files.writeString(
            folder.resolve("store.yaml"),
            "attach: ['127.0.0.1:" + server.getAddress().getPort() + "']\n" + requestsOfOperations)
        .toString();
  }

  private List<String> run(String file, String workload) {
    return List.of(
        "run",
        "--system=exec",
        "--program=" + file,
        "--workload=" + workload,
        "--results=" + folder.resolve("results"),
        "--time=1s",
        "--seed=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank", "monotonic"})
  void passes_on_the_keys_that_the_run_names_and_keeps_all_others(String workload)
      throws IOException {
    String file = store(workload.equals("bank") ? BANK : COUNTERS);

    for (List<String> command : List.of(List.of("try", file), run(file, workload))) {
      EmbeddedCommandLine.Result result = EmbeddedCommandLine.execute(command);

      assertEquals(ExitCode.VALID, result.exitCode(), result.text());
      assertTrue(RANGE.matcher(result.text()).find(), result.text());
    }
    for (Path stored : Folders.files(folder)) {
      if (stored.endsWith("history.jsonl")) {
        assertFalse(
            Files.readString(stored).contains("\\\"0\\\":100"), "a customer in a raw answer");
      }
    }
    accounts.keySet().removeIf(key -> key.length() == 16);
    assertEquals(CUSTOMERS, accounts);
  }

  @Test
  void gets_no_request_if_its_read_has_no_key() throws IOException {
    String file = store(BANK.replace("?from={key}", ""));

    for (List<String> command : List.of(List.of("try", file), run(file, "bank"))) {
      EmbeddedCommandLine.Result result = EmbeddedCommandLine.execute(command);

      assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result.text());
      assertTrue(result.text().contains("the request 'read' has no {key}"), result.text());
    }
    assertEquals(List.of(), requests);
  }

  @Test
  void gets_no_delete_without_a_key() throws IOException {
    String file =
        store(
            """
            read: {http: "GET http://{address}:{client}/{key}"}
            write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
            delete: {http: "DELETE http://{address}:{client}/everything"}
            """);

    String output = EmbeddedCommandLine.execute(List.of("try", file)).text();

    assertTrue(output.contains("remain; the request 'delete' has no {key}"), output);
    assertFalse(requests.contains("/everything"), requests::toString);
  }
}
