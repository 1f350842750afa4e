package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the stores of {@code src/test/programs/broken} with the default options. Each defect meets
 * one kind of client, or with {@code -Dall=true} every kind, and then with new seeds.
 */
@DisplayName("A store that a careless harness would pass")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class BrokenStoresTest {
  private static final boolean ALL = Boolean.getBoolean("all");
  private static final Path PROGRAMS =
      Path.of("src", "test", "programs", "broken").toAbsolutePath();

  private static final List<String> DEFECTS =
      List.of(
          "no-disk",
          "split-brain",
          "empty-takeover",
          "stale-follower",
          "stale-last-node",
          "stale-when-cut-off",
          "ack-when-cut-off",
          "local-writes",
          "nil-when-cut-off",
          "refuses-but-writes");

  /** The kinds of clients, with their part of the description. */
  enum Clients {
    HTTP(
        """
        read: {http: "GET http://{address}:{client}/{key}"}
        write: {http: "PUT http://{address}:{client}/{key}", body: "{value}", fail: 409}
        cas: {http: "PUT http://{address}:{client}/{key}/{old}", body: "{new}", fail: 409}
        """),
    PROGRAM(
        """
        client: python3 PROGRAMS/client.py {address} {client}
        operations: [read, write, cas]
        """),
    REDIS(
        """
        client: {redis: "{address}:{client}"}
        operations: [read, write]
        """),
    MAELSTROM(""),
    ETCD(
        """
        client: {etcd: "http://{address}:{client}"}
        operations: [read, write]
        """),
    COMMAND(
        """
        read: {command: "curl -fsS -m 2 --noproxy * http://{address}:{client}/{key}"}
        write:
          command: curl -fsS -m 2 --noproxy * -X PUT -d {value} http://{address}:{client}/{key}
          fail: {has: "error: 409"}
        """);

    private final String keys;

    Clients(String keys) {
      this.keys = keys;
    }

    /** Maelstrom's programs are never killed, and etcd has no answer that promises a refusal. */
    boolean canShow(String defect) {
      return !(this == MAELSTROM && defect.equals("no-disk"))
          && !(this == ETCD && defect.equals("refuses-but-writes"));
    }
  }

  static Stream<Arguments> cases() {
    List<Clients> kinds = List.of(Clients.values());
    return DEFECTS.stream()
        .flatMap(defect ->
            kinds.stream()
                .filter(
                    kind -> ALL || kinds.indexOf(kind) == DEFECTS.indexOf(defect) % kinds.size())
                .filter(kind -> kind.canShow(defect))
                .map(kind -> Arguments.of(defect, kind)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cases")
  void has_a_violation(String defect, Clients clients, @TempDir Path folder) throws IOException {
    EmbeddedCommandLine.Result run = run(defect, clients, folder, "--fail-fast");

    assertEquals(ExitCode.INVALID, run.exitCode(), run.text());
  }

  static Stream<Clients> kinds() {
    return ALL ? Stream.of(Clients.values()) : Stream.of(Clients.PROGRAM);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  @Tag("alone")
  @Tag("nightly")
  void passes_without_its_defect(Clients clients, @TempDir Path folder) throws IOException {
    EmbeddedCommandLine.Result run =
        run("none", clients, folder, "--time=" + (ALL ? "30s" : "10s"));

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertFalse(run.text().contains("never answered"), run.text());
  }

  @Test
  void is_unknown_if_another_process_serves_its_clients(@TempDir Path folder) throws IOException {
    try (ServerSocket byHand = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
      Path file =
          Files.writeString(
              folder.resolve("store.yaml"),
              """
              command: sleep 1000
              ports: [{client: %d}]
              read: {command: "cat value", absent: 1}
              write: {command: "sh -c 'echo {value} >new && mv new value'"}
              """
                  .formatted(byHand.getLocalPort()));

      EmbeddedCommandLine.Result run =
          run(
              folder,
              "--system=exec",
              "--program=" + file,
              "--faults=pause",
              "--time=2s",
              "--keys=1",
              "--concurrency=1");

      assertEquals(ExitCode.UNKNOWN, run.exitCode(), run.text());
      assertTrue(
          run.text().replaceAll("\\s+", " ").contains("n1: another process listens on port client"),
          run.text());
    }
  }

  private static EmbeddedCommandLine.Result run(
      String defect, Clients clients, Path folder, String option) throws IOException {
    String python = InstalledInterpreter.needed("python3") + " -B ";
    if (clients == Clients.MAELSTROM) {
      return run(
          folder,
          "--system=maelstrom",
          "--workload=lin-kv",
          "--program=" + python + PROGRAMS.resolve("node.py") + " " + defect,
          option);
    }
    if (clients == Clients.COMMAND) {
      String unused = InstalledInterpreter.needed("curl");
    }
    String description =
        """
        command: %sPROGRAMS/server.py %s {number} {data} {client} {members...}
        ports: [client]
        member: "{address}:{client.link}"
        """
                .formatted(python, defect)
            + clients.keys;
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"), description.replace("PROGRAMS", "'" + PROGRAMS + "'"));
    return run(folder, "--system=exec", "--program=" + file, option);
  }

  private static EmbeddedCommandLine.Result run(Path folder, String... options) {
    List<String> words = new ArrayList<>(List.of("run", "--results=" + folder.resolve("results")));
    words.addAll(List.of(options));
    if (!ALL) {
      words.add("--seed=1");
    }
    return EmbeddedCommandLine.execute(words);
  }
}
