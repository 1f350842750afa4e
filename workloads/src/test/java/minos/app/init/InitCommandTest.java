package minos.app.init;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.Console;
import minos.cluster.StoreChoices;
import minos.store.StoreTrial;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@DisplayName("minos init")
@DisplayNameGeneration(ReplaceUnderscores.class)
class InitCommandTest {
  @TempDir private Path folder = Path.of(".");

  private final StringWriter out = new StringWriter();

  @Test
  void writes_a_valid_description_of_an_empty_folder() throws Exception {
    String description = described();

    assertTrue(description.contains("\ncommand: ./store --port {client} --data {data} "));
  }

  @Test
  void describes_servers_that_read_environment_variables() throws Exception {
    write(
        "server.py",
        """
        port = int(os.environ.get("PORT", "8080"))
        peers = os.getenv("KV_PEERS", "").split(",")
        node = int(os.environ["NODE_ID"])
        @app.route("/kv/<key>", methods=["PUT"])
        """);

    String description = described();

    assertContains(description, "command: python3 server.py ", "# server.py");
    assertContains(description, "  PORT: \"{client}\"", "# server.py:1");
    assertContains(description, "  KV_PEERS: \"{others}\"", "# server.py:2");
    assertContains(description, "  NODE_ID: \"{number}\"", "# server.py:3");
    assertContains(description, "member: \"{address}:{client.link}\"", "");
    assertContains(description, "  http: GET http://{address}:{client}/kv/{key}", "# server.py:4");
  }

  @Test
  void passes_the_options_of_a_program_in_Go() throws Exception {
    write("go.mod", "module example.org/me/kvd/v2\n");
    write(
        "main.go",
        """
        port := flag.Int("port", 8080, "")
        raft := flag.Int("raft-port", 9090, "")
        peers := flag.String("peers", "", "")
        http.HandleFunc("/keys/", serve)
        """);

    String description = described();

    assertContains(
        description, "command: ./kvd --port {client} --raft-port {peer} --peers {others}", "");
    assertContains(description, "ports: [client, peer]", "");
    assertContains(description, "member: \"{address}:{peer.link}\"", "");
    assertTrue(out.toString().contains("\n  go build -o kvd .\n  ./minos try "), out::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "port, folder, others = int(sys.argv[1]), sys.argv[2], sys.argv[3:] | {client} {data}"
            + " {others...}",
        "node_id, peers, port = int(sys.argv[1]), sys.argv[2], int(sys.argv[3]) | {number} {others}"
            + " {client}",
        "dataDir, port = sys.argv[1], sys.argv[2] | {data} {client}",
        "colour, port = sys.argv[1], sys.argv[2] | {client} {data}",
      })
  void passes_arguments_by_position_as_the_variables_for_them_show(String code, String arguments)
      throws Exception {
    write("store.py", code + "\n");

    String description = described();

    assertContains(description, "command: python3 store.py " + arguments, "# store.py");
    assertEquals(arguments.contains("others"), description.contains("\nmember: "), description);
  }

  @Test
  void starts_containers_where_it_finds_a_Dockerfile() throws Exception {
    write(
        "Dockerfile",
        """
        FROM golang AS build
        EXPOSE 1
        FROM scratch
        ENV PORT=8080
        EXPOSE ${PORT}/tcp 9090
        ENTRYPOINT ["/store"]
        """);
    write("main.rs", "args.get(\"--peers\")");

    String description = described();

    assertContains(description, "build: .", "# each server is a container from Dockerfile");
    assertContains(description, "arguments: --peers {others}", "");
    assertContains(description, "ports: [{client: 8080}]", "# Dockerfile:5");
  }

  @Test
  void takes_a_cluster_from_a_compose_file() throws Exception {
    write(
        "docker-compose.yml",
        """
        services:
          web: {image: nginx}
          db1: {image: kv, ports: ["8001:7000"]}
          db2: {image: kv, ports: ["8002:7000"]}
        """);

    String description = described();

    assertContains(description, "compose: docker-compose.yml", "");
    assertContains(description, "    nodes: [db1, db2]", "");
    assertContains(description, "    faults: none", "never hit");
    assertContains(description, "clients: db ", "");
    assertContains(description, "  http: GET http://{address}:{client}/{key}", "");
  }

  @Test
  void groups_services_into_roles_and_says_what_it_has_guessed() throws Exception {
    write(
        "compose.yaml",
        """
        services:
          zoo1: {image: zookeeper, ports: ["2181:2181"]}
          kafka: {image: bitnami/kafka, deploy: {replicas: 3}, depends_on: [zoo1], ulimits: {nofile: 9}}
          create-topics: {image: bitnami/kafka}
          debug: {image: bitnami/kafka, profiles: [debug]}
        """);

    String description = described();

    assertContains(description, "# Not applied: ulimits", "");
    assertContains(
        description, "    ports: [{client: 9092}]", "guessed: the usual port of this store");
    assertContains(description, "    once: true", "");
    assertEquals(
        "zoo1 n1 · kafka n2 n3 n4 · create-topics n5 (helper)",
        StoreTrial.of(folder.resolve("minos.yaml"), StoreChoices.NONE)
            .store()
            .nodeRoles()
            .inWords());
  }

  @Test
  void takes_the_client_of_Minos_for_a_store_with_a_known_port() throws Exception {
    write("compose.yaml", "services: {cache: {image: valkey, ports: [\"6379:6379\"]}}\n");

    assertContains(described(), "client: {redis: \"{address}:{client}\"}", "# compose.yaml");
  }

  @Test
  void knows_the_jar_of_a_Maven_project() throws Exception {
    write(
        "pom.xml",
        """
        <project>
          <parent><artifactId>parent</artifactId><version>9</version></parent>
          <artifactId>kv</artifactId>
          <version>1.2</version>
          <dependencies><dependency><artifactId>other</artifactId></dependency></dependencies>
        </project>
        """);

    assertContains(described(), "command: java -jar target/kv-1.2.jar", "# pom.xml");
  }

  @Test
  void never_changes_a_file_that_exists() throws Exception {
    write("minos.yaml", "mine");

    int code = run();

    assertEquals(1, code);
    assertEquals("mine", Files.readString(folder.resolve("minos.yaml")));
    assertTrue(out.toString().contains("minos.yaml exists and was not changed"), out::toString);
  }

  private void write(String file, String text) throws IOException {
    Path unused = Files.writeString(folder.resolve(file), text);
  }

  /** What it writes, which the parser has accepted. */
  private String described() throws IOException {
    int code = run();
    assertEquals(0, code, out::toString);
    Path file = folder.resolve("minos.yaml");
    String text = Files.readString(file);
    assertDoesNotThrow(() -> StoreTrial.of(file, StoreChoices.NONE), text);
    return text;
  }

  private static void assertContains(String text, String begin, String end) {
    List<String> lines = text.lines().toList();
    assertTrue(lines.stream().anyMatch(line -> line.startsWith(begin) && line.endsWith(end)), text);
  }

  private int run() {
    PrintWriter writer = new PrintWriter(out, true);
    Console console = new Console(writer, writer, false, false, 100);
    return new CommandLine(new InitCommand(console))
        .setExecutionExceptionHandler((e, line, parsed) -> {
          console.complain(String.valueOf(e.getMessage()));
          return 1;
        })
        .execute(folder.resolve("minos.yaml").toString());
  }
}
