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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.Evidence;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.history.Op;
import minos.store.ExecSystem;
import minos.store.client.RunKeys;
import minos.store.parse.StoreDescriptionParser;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A store that is running already")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class AttachedStoreTest {
  private final Map<String, String> data =
      new ConcurrentHashMap<>(Map.of("/0", "of somebody else"));
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile boolean forgets;

  @TempDir private Path folder = Path.of(".");

  AttachedStoreTest() throws IOException {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      switch (exchange.getRequestMethod()) {
        case "PUT" -> data.merge(key, body, (old, next) -> forgets ? old : next);
        case "DELETE" -> data.remove(key);
        default -> {}
      }
      boolean isAbsent = exchange.getRequestMethod().equals("GET") && !data.containsKey(key);
      exchange.sendResponseHeaders(isAbsent ? 404 : 200, 0);
      exchange.getResponseBody().write(data.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8));
    }
  }

  private String store(String address, String more) throws IOException {
    return Files.writeString(
            folder.resolve("store.yaml"),
            """
            attach: ["%s:%d"]
            read: {http: "GET http://{address}:{client}/{key}", absent: 404}
            write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
            """
                    .formatted(address, server.getAddress().getPort())
                + more)
        .toString();
  }

  private EmbeddedCommandLine.Result run(String file, String... options) {
    return EmbeddedCommandLine.execute(
        Stream.concat(
                Stream.of(
                    "run",
                    "--system=exec",
                    "--program=" + file,
                    "--results=" + folder.resolve("results"),
                    "--time=1s",
                    "--seed=1"),
                Stream.of(options))
            .toList());
  }

  @Test
  void gives_each_run_keys_of_its_own() throws IOException {
    for (int run = 0; run < 2; run++) {
      EmbeddedCommandLine.Result result = run(store("127.0.0.1", ""));

      assertEquals(ExitCode.VALID, result.exitCode(), result.text());
      assertTrue(result.text().contains("remain; add the operation 'delete'"), result.text());
    }
    assertEquals("of somebody else", data.get("/0"));
  }

  @Test
  void removes_them_after_a_run_and_after_a_trial() throws IOException {
    String file = store("127.0.0.1", "delete: {http: 'DELETE http://{address}:{client}/{key}'}");

    assertEquals(ExitCode.VALID, run(file).exitCode());
    assertEquals(ExitCode.VALID, EmbeddedCommandLine.execute(List.of("try", file)).exitCode());
    assertEquals(Set.of("/0"), data.keySet());
  }

  @Test
  void finds_lost_writes() throws IOException {
    forgets = true;

    assertEquals(ExitCode.INVALID, run(store("127.0.0.1", "")).exitCode());
  }

  @Test
  void injects_only_the_faults_of_the_description() throws IOException {
    String file = store("127.0.0.1", "faults: {poke: touch poked}");
    EmbeddedCommandLine.Result usual = run(file, "--fault-interval=300ms", "--faults=available");
    EmbeddedCommandLine.Result kill = run(file, "--faults=kill");

    assertTrue(Files.exists(folder.resolve("poked")), usual.text());
    assertEquals(ExitCode.BAD_ARGUMENTS, kill.exitCode(), kill.text());
    assertTrue(kill.text().contains("Minos only connects to attached servers"), kill.text());
  }

  @Test
  void does_not_pass_off_a_run_without_faults_for_one_with_them() throws IOException {
    String file = store("127.0.0.1", "");

    assertTrue(run(file).text().contains("· no faults ·"));
    assertEquals(ExitCode.BAD_ARGUMENTS, run(file, "--faults=available").exitCode());
  }

  @Test
  void is_healed_when_its_cluster_is_closed_during_a_fault() throws Exception {
    SystemUnderTest system =
        new ExecSystem()
            .bringing(
                List.of(
                    store(
                        "127.0.0.1",
                        "faults: {freeze: {command: touch frozen, heal: rm frozen}}")));
    try (Cluster cluster =
        system.start(
            new SystemUnderTest.Setup(
                "run", new Deployment("exec", World.ATTACH, 1, List.of(), ""), 1),
            new RealTime())) {
      Evidence unused =
          cluster.customFaults().orElseThrow().inject("freeze", cluster.nodes().getFirst());
      assertTrue(Files.exists(folder.resolve("frozen")));
    }
    assertFalse(Files.exists(folder.resolve("frozen")));
  }

  @Test
  void does_not_look_for_a_server_at_another_address() throws IOException {
    EmbeddedCommandLine.Result result = run(store("127.0.0.2", "start: {within: 200ms}"));

    assertEquals(ExitCode.FAILED, result.exitCode(), result.text());
    assertTrue(
        result.text().contains("store.yaml:1: 127.0.0.2 accepts no connection"), result.text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          db1/x     |                      | use a host and a port
          127.0.0.1 | command: ./store     | 'command' and 'attach' exclude each other
          127.0.0.1 | ports: [client, api] | needs the number of the port api
          """)
  void names_a_mistake(String address, @Nullable String more, String message) throws IOException {
    EmbeddedCommandLine.Result result = run(store(address, Objects.toString(more, "")));

    assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result.text());
    assertTrue(result.text().contains(message), result.text());
  }

  @Test
  void has_its_own_keys_in_transactions_and_logs() throws Exception {
    RunKeys keys = new RunKeys(StoreDescriptionParser.read(Path.of(store("127.0.0.1", ""))));
    long first = keys.firstKey();
    Op transaction =
        new Op(0, 0, 0, Op.Type.INVOKE, "txn", null, List.of(List.of("w", 1L, 5L)), Map.of());
    Op poll = new Op(0, 0, 0, Op.Type.INVOKE, "poll", null, Map.of("2", 7L), Map.of());

    assertEquals(List.of(List.of("w", first + 1, 5L)), keys.toStore(transaction).value());
    assertEquals(Map.of(String.valueOf(first + 2), 7L), keys.toStore(poll).value());
    assertEquals(
        first,
        keys.toStore(new Op(0, 0, 0, Op.Type.INVOKE, "read", null, null, Map.of("object", "bank")))
            .key());
    for (Op op : List.of(transaction, poll)) {
      assertEquals(
          op.value(),
          keys.fromStore(op, new Client.Completion(Op.Type.OK, keys.toStore(op).value(), Map.of()))
              .value());
    }
  }
}
