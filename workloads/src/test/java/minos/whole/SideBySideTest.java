package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import minos.local.ProcFolder;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A suite of a correct store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class SideBySideTest {
  @TempDir private Path folder = Path.of(".");

  @BeforeEach
  void writeStore() throws IOException {
    String unused = InstalledInterpreter.needed("python3");
    assumeTrue(ProcFolder.exists());
    Files.copy(Path.of("src/test/resources/minos/whole/sharing.py"), folder.resolve("sharing.py"));
    Files.writeString(
        folder.resolve("store.yaml"),
        """
        name: tiny
        command: python3 sharing.py {client} {data}
        ports: [client]
        read: {http: "GET http://{address}:{client}/{key}", absent: 404}
        write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "files"})
  @Tag("nightly")
  void passes_with_a_fixed_folder_that_the_description_does_not_tell(String habit)
      throws Exception {
    String output = suite(habit, "time: 4s, seed: 1..3");

    assertTrue(output.contains("VALID: 3 passed;") && !output.contains("again"), output);
    assertTrue(output.contains("tiny cannot run side by side"), output);
  }

  @Test
  void passes_with_such_a_second_port() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }

    String output = suite("port " + port, "time: 4s, seed: 1..2");

    assertTrue(output.contains("VALID: 2 passed;") && !output.contains("again"), output);
    assertTrue(output.contains("its servers listen on port " + port), output);
  }

  @Test
  void reports_no_violation_if_the_user_makes_such_clusters_run_side_by_side() throws Exception {
    String output = suite("log", "time: 2s, seed: 1..2", "--parallel=2");

    assertFalse(output.contains("violation"), output);
    assertTrue(output.contains("Another cluster ran beside this one"), output);
  }

  @Test
  @Tag("alone")
  void runs_side_by_side_if_the_servers_keep_to_their_own() throws Exception {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1);

    String output = suite("own", "time: 8s, seed: 1..2");

    List<Path> runs = RunFolder.foldersIn(folder.resolve("results/exec-read-write"));
    Duration apart =
        Duration.between(
            RunInfo.read(new RunFolder(runs.getFirst())).startTime(),
            RunInfo.read(new RunFolder(runs.getLast())).startTime());
    assertEquals(2, runs.size(), output);
    assertTrue(apart.abs().toSeconds() < 8, apart + "\n" + output);
  }

  private String suite(String habit, String matrix, String... arguments) throws IOException {
    Files.writeString(folder.resolve("habit"), habit);
    String text =
        """
        suite: s
        defaults: {system: exec, program: "%s", in: process, workload: read-write, faults: none}
        matrix: {nodes: 1, %s}
        """
            .formatted(folder.resolve("store.yaml"), matrix);
    Path file = Files.writeString(folder.resolve("suite.yaml"), text);
    List<String> words =
        new ArrayList<>(
            List.of("suite", file.toString(), "--results=" + folder.resolve("results")));
    words.addAll(List.of(arguments));
    return EmbeddedCommandLine.execute(words).text();
  }
}
