package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Damaged files of a described store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class DamagedFilesTest {
  @TempDir private Path folder = Path.of(".");

  /** Writes a log at its first start, and compares it at later ones. */
  private static String server(String reaction) {
    return """
    cd "$1"
    [ -e log ] || { seq 1000 >log; ln -s "$OLDPWD/outside" link; }
    seq 1000 | cmp -s - log || { echo the log is damaged; %s; }
    exec sleep 100
    """
        .formatted(reaction);
  }

  /** A correct register in files that all nodes share. */
  private static String store(String pattern) {
    return """
    command: sh server.sh {data}
    read: {command: "cat r{key}", absent: 1}
    write: {command: "sh -c 'echo {value} >new{value} && mv new{value} r{key}'"}
    files: {log: "%s"}
    """
        .formatted(pattern);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disk-flip-log     | exit 1              | the file was restored, and the node started
          disk-truncate-log | exit 1              | the file was restored, and the node started
          disk-flip-log     | true                | the node kept running; the bit was restored
          disk-flip-log     | seq 1000 >log       | kept running; the file was not restored
          disk-truncate-log | echo >>log; exit 1  | has changed the file, refuses it, and stays down
          """)
  void are_no_failure_of_a_server_that_refuses_or_survives_them(
      String fault, String reaction, String healing) throws IOException {
    EmbeddedCommandLine.Result run = run(reaction, "{data}/log", "--faults=" + fault + "-n2");

    assertEquals(0, run.exitCode(), run.text());
    assertTrue(faults().contains(healing), faults());
  }

  @Test
  void are_unavailable_for_a_kind_of_file_that_the_description_does_not_name() throws IOException {
    EmbeddedCommandLine.Result run = run("true", "{data}/log", "--faults=disk-flip-snapshot");

    assertEquals(254, run.exitCode());
    assertTrue(run.text().contains("names no 'snapshot' in 'files'"), run.text());
  }

  @ParameterizedTest
  @CsvSource({"wal/*, name files of the data folder", "{data}/[a, which is not a glob"})
  void need_a_pattern_in_the_data_folder(String pattern, String message) throws IOException {
    EmbeddedCommandLine.Result run = run("true", pattern);

    assertEquals(254, run.exitCode());
    assertTrue(run.text().contains(message), run.text());
  }

  @Test
  void never_include_a_file_that_a_link_points_to() throws IOException {
    Path outside = Files.writeString(folder.resolve("outside"), "kept");
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [{"fault": "disk-truncate-log-n2", "askedNanos": 1000000000,
              "value": {"n2": "cut link to 1"}}]}
            """);

    EmbeddedCommandLine.Result run = run("true", "{data}/*", "--fault-script=" + script);

    assertEquals("kept", Files.readString(outside));
    assertTrue(
        faults().contains("link is not one of its logs or snapshots"), run.text() + faults());
  }

  private EmbeddedCommandLine.Result run(String reaction, String pattern, String... options)
      throws IOException {
    Files.writeString(folder.resolve("server.sh"), server(reaction));
    Path file = Files.writeString(folder.resolve("store.yaml"), store(pattern));
    List<String> words =
        new ArrayList<>(List.of("run", "--system=exec", "--nodes=3", "--rate=30", "--time=3s"));
    words.addAll(List.of("--program=" + file, "--results=" + folder.resolve("results")));
    words.addAll(List.of(options));
    return EmbeddedCommandLine.execute(words);
  }

  private String faults() throws IOException {
    return Files.readString(folder.resolve("results/latest/faults.json"));
  }
}
