package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A suite of a store whose history is linearizable")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class FailingStoreNeverPassesTest {
  private static final Path STORE =
      Path.of("src/test/programs/failing/quiet_failure.py").toAbsolutePath();

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one-writer    | nodes: 3, faults: kill-n1, fault-interval: 6s, time: 7s | 2 | writes succeeded that began
          refuses       | time: 6s, rate: 200                                     | 2 | unavailability: served too little
          first-start   | time: 2s                                                | 2 | crash: KeyError
          dead-thread   | time: 2s                                                | 1 | A thread of n1 has died
          assertion     | faults: kill, time: 3s                                  | 1 | An assertion has failed
          buffered      | time: 2s                                                | 2 | failed assertions may be lost
          after-restart | nodes: 3, fault-script: damage.json, time: 8s           | 2 | crash: KeyError
          leak          | time: 6s                                                | 0 | descriptors of n1 grew steadily
          """)
  @Tag("nightly")
  void reports_how_else_the_store_fails(String bug, String options, int exitCode, String words)
      throws IOException {
    EmbeddedCommandLine.Result result = suite(bug, "{" + options + "}");

    assertEquals(exitCode, result.exitCode(), result::text);
    assertTrue(result.text().replaceAll("\\s+", " ").contains(words), result::text);
  }

  @Test
  @Tag("nightly") // a busy machine waits a minute for the start
  void keeps_a_thread_that_died_before_the_server_listened() throws IOException {
    reports_how_else_the_store_fails("start-thread", "time: 2s", 2, "crash: AssertionError");
  }

  @Test
  void keeps_the_gap_of_a_leader_that_stayed_beside_a_case_that_paused_a_follower()
      throws IOException {
    EmbeddedCommandLine.Result result =
        suite("none", "{nodes: 3, time: 3s, faults: [pause-leader, pause-n2]}");

    assertTrue(result.text().contains("failover"), result::text);
  }

  private EmbeddedCommandLine.Result suite(String bug, String matrix) throws IOException {
    Path store =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: %s %s {id} {client} {data} %s %s {members}
            ports: [client]
            member: "{client}"
            takeover: 500ms
            start: {within: 4s}
            leads: {command: "test {id} = n1"}
            files: {log: "{data}/unread"}
            environment: {ANTITHESIS_SDK_LOCAL_OUTPUT: "{data}/sdk.jsonl"}
            read: {http: "GET http://127.0.0.1:{client}/{key}", fail: 503}
            write: {http: "PUT http://127.0.0.1:{client}/{key}", body: "{value}", fail: 503}
            """
                .formatted(InstalledInterpreter.needed("python3"), STORE, folder, bug));
    Files.writeString(
        folder.resolve("damage.json"),
        """
        {"faults": [{"fault": "disk-flip-log-n1", "askedNanos": 1000000000, "healedNanos": 2000000000}]}
        """);
    Path suite =
        Files.writeString(
            folder.resolve("suite.yaml"),
            "suite: quiet\ndefaults: {nodes: 1, faults: none, rate: 60, keys: 1}\nmatrix: "
                + matrix);
    return EmbeddedCommandLine.execute(
        List.of(
            "suite",
            suite.toString(),
            "--program",
            store.toString(),
            "--fail-fast",
            "--results",
            folder.resolve("results").toString()));
  }
}
