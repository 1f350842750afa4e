package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.json.JsonRecords;
import minos.untested.NotTested;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

@DisplayName("A run of a described store, and what it leaves out")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class NotTestedRunTest {
  /** A correct register in files that all nodes share. */
  private static final String REGISTERS =
      """
      takeover: 500ms
      read: {command: "cat r{key}", absent: 1}
      write: {command: "sh -c 'echo {value} >new{value} && mv new{value} r{key}'"}
      """;

  private static final String IDLE = "command: sleep 100\n" + REGISTERS;

  @TempDir private Path folder = Path.of(".");

  private EmbeddedCommandLine.Result minos(String description, String... words) throws IOException {
    Path file = Files.writeString(folder.resolve("store.yaml"), description);
    return EmbeddedCommandLine.execute(
        Stream.concat(
                Stream.of(words),
                Stream.of(
                    "--system=exec", "--program=" + file, "--results=" + folder.resolve("results")))
            .toList());
  }

  private EmbeddedCommandLine.Result run(String description, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("run", "--rate=40", "--seed=1"));
    words.addAll(List.of(options));
    if (!words.contains("--fail-fast")) {
      words.add("--time=2s");
    }
    return minos(description, words.toArray(String[]::new));
  }

  private NotTested notTested(String what) throws IOException {
    List<NotTested> all =
        List.of(
            JsonRecords.read(
                new ObjectMapper()
                    .readTree(folder.resolve("results/latest/verdict.json").toFile())
                    .path("notTested"),
                NotTested[].class));
    return all.stream()
        .filter(entry -> entry.subject().startsWith(what))
        .findFirst()
        .orElseThrow(() -> new AssertionError(all));
  }

  @Test
  void is_unknown_by_default_if_several_nodes_cannot_be_partitioned() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            IDLE + "faults: {backup: sleep .3}\npromises: {faults: [partition, custom]}",
            "--nodes=3");

    assertEquals(ExitCode.UNKNOWN, run.exitCode(), run.text());
    assertTrue(run.text().contains("this run cannot pass. Not tested: partitions"), run.text());
    assertTrue(notTested("partitions").isRequired());
  }

  @Test
  void passes_without_partitions_if_none_are_promised_and_says_so() throws IOException {
    EmbeddedCommandLine.Result run =
        run(IDLE + "faults: {backup: sleep .3}\npromises: {faults: [custom]}", "--nodes=3");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertEquals("'promises' leaves it out", notTested("partitions").reason());
  }

  @Test
  void names_a_missing_fsync_in_the_terminal_and_the_report() throws IOException {
    EmbeddedCommandLine.Result run = run(IDLE, "--faults=none");

    String words = "power loss (shows a missing fsync)";
    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertTrue(
        run.text()
            .lines()
            .dropWhile(line -> !line.equals("  not tested"))
            .anyMatch(line -> line.contains(words)),
        run.text());
    assertTrue(Files.readString(folder.resolve("results/latest/report.html")).contains(words));
    assertEquals("use --faults available", notTested("pauses").remedy());
  }

  @Test
  void names_in_the_summaries_of_a_suite_only_what_no_case_has_tested() throws IOException {
    Path suite =
        Files.writeString(
            folder.resolve("suite.yaml"),
            """
            suite: two
            defaults: {time: 2s, rate: 40, nodes: 1, fault-interval: 500ms}
            matrix:
              - faults: [none, backup]
            """);

    EmbeddedCommandLine.Result run =
        minos(
            IDLE.replace("r{key}", "{data}/r{key}").replace("new{value}", "{data}/new{value}")
                + "faults: {backup: sleep .3}",
            "suite",
            suite.toString(),
            "--report=" + folder.resolve("report"));

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    for (String text :
        List.of(
            run.text(),
            Files.readString(folder.resolve("report/summary.md")),
            Files.readString(folder.resolve("report/index.html")))) {
      assertTrue(
          text.contains("a missing fsync")
              && text.contains("crashes")
              && !text.contains("the fault backup"),
          text);
    }
  }

  @Test
  void names_what_the_load_and_the_model_of_a_lock_cannot_show() throws IOException {
    String lock =
        """
        command: sleep 100
        read: {command: "false {key}", absent: 1}
        acquire: {command: "sh -c 'mkdir {data}/lock{key} && echo 1'", fail: 1}
        release: {command: "rmdir {data}/lock{key}", fail: 1}
        """;

    EmbeddedCommandLine.Result run = run(lock, "--workload=mutex", "--faults=none");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertEquals(
        "the lock models do not track owners", notTested("whether only the owner").reason());
    assertEquals("the description has no registers", notTested("many keys").reason());
    assertEquals(NotTested.Kind.OPERATIONS, notTested("whether a refused acquire").kind());
    assertTrue(notTested("changed objects").reason().endsWith("no final read for them"));
  }

  @Test
  void sends_a_delete_without_compare_and_set() throws IOException {
    EmbeddedCommandLine.Result run =
        run(IDLE + "delete: {command: 'true {key}'}", "--faults=none", "--fail-fast");

    assertEquals(ExitCode.INVALID, run.exitCode(), run.text());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"set, add", "counter, add", "list-append, append"})
  void finds_an_object_that_is_absent_after_it_was_changed(String workload, String change)
      throws IOException {
    String store =
        """
        command: sleep 100
        read: {command: 'false {key}', absent: 1}
        %s: {command: 'true {key} {value}'}
        """
            .formatted(change);

    EmbeddedCommandLine.Result run =
        run(store, "--workload=" + workload, "--faults=none", "--fail-fast");

    assertEquals(ExitCode.INVALID, run.exitCode(), run.text());
  }

  @Test
  void names_the_workload_for_other_operations_and_is_unknown_if_there_is_none()
      throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            IDLE
                + "cas: {command: 'false {key} {old} {new}', fail: 1}\n"
                + "add: {command: 'true {key} {value}'}\nenqueue: {command: 'true {key} {value}'}",
            "--faults=none");

    assertEquals(ExitCode.UNKNOWN, run.exitCode(), run.text());
    assertTrue(notTested("enqueue").isRequired());
    assertEquals(NotTested.Importance.HIGH, notTested("add").importance());
    assertEquals("use --workload counter", notTested("add").remedy());
  }

  /** Minos waits 40 s for a log, and each operation meanwhile starts a process. */
  @Test
  @Tag("nightly")
  void is_unknown_if_described_files_could_not_be_damaged() throws IOException {
    EmbeddedCommandLine.Result run =
        minos(
            IDLE
                + "files: {log: '{data}/none'}\n"
                + "faults: {backup: sleep .3}\n"
                + "promises: {faults: [disk, custom]}",
            "run",
            "--nodes=3",
            "--time=2s",
            "--rate=5",
            "--seed=1",
            "--set=ballast=off");

    assertEquals(ExitCode.UNKNOWN, run.exitCode(), run.text());
    assertTrue(notTested("damaged logs").isRequired());
  }

  @Test
  void gives_each_fault_of_the_description_a_turn() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            IDLE
                + "faults: {a: sleep .3, b: sleep .3, c: sleep .3, d: sleep .3, e: sleep .3}\n"
                + "promises: {faults: [custom]}");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"no quorum, 0", "out of memory, 2"})
  void passes_a_server_that_exits_only_as_expected(String lastOutput, int exitCode)
      throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            "command: sh -c 'sleep 1; echo %s >&2; exit 3'\nrestart: {expected: 'code 3.*no quorum'}\n"
                    .formatted(lastOutput)
                + REGISTERS,
            "--faults=none");

    assertEquals(exitCode, run.exitCode(), run.text());
    assertTrue(
        Files.readString(folder.resolve("results/latest/nodes/n1/stderr")).contains(lastOutput));
  }

  @Test
  void blames_a_crash_after_a_kill_on_the_restart() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            "command: sh -c 'mkdir {data}/lock && exec sleep 100'\n" + REGISTERS,
            "--faults=kill",
            "--fault-interval=500ms");

    String text = run.text().replaceAll("\\s+", " ");
    assertEquals(ExitCode.UNKNOWN, run.exitCode(), text);
    assertTrue(text.contains("Node failed: n1 exited with code 1 after a restart"), text);
  }
}
