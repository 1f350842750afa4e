package minos.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("A server that never reads its wall clock")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UnchangeableClockTest {
  @Test
  void has_its_clock_faults_skipped_by_a_suite(@TempDir Path folder) throws IOException {
    Path store =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: sleep 100
            read: {command: "cat r{key}", absent: 1}
            write: {command: "sh -c 'echo {value} >new{value} && mv new{value} r{key}'"}
            """);
    Path suite =
        Files.writeString(
            folder.resolve("suite.yaml"),
            """
            suite: clocks
            retries: 0
            defaults: {workload: read-write, nodes: 1, time: 3s, rate: 30}
            matrix: [{faults: [none, clock-jump]}]
            """);

    EmbeddedCommandLine.Result run =
        EmbeddedCommandLine.execute(
            List.of(
                "suite",
                suite.toString(),
                "--system=exec",
                "--program=" + store,
                "--results=" + folder.resolve("results")));

    assertEquals(0, run.exitCode(), run.text());
    assertTrue(run.text().replaceAll("\\s+", " ").contains("is not available here"), run.text());
  }
}
