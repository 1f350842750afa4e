package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("A program that fails")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT) // mostly waits
class FailingProgramTest {
  private static final String PROGRAM = "python3 src/test/programs/maelstrom/alone.py lin-kv";
  private static final Pattern LEAST =
      Pattern.compile("smallest failing run after .* runs: (\\d+) operations?, 0 faults, ");

  private static final Pattern WRITTEN =
      Pattern.compile("last output: Error: no disk \\| 18 \\| 19 \\| 20; full output: (\\S+)");

  private static final Pattern NEVER_READY =
      Pattern.compile(
          "accepts connections, but the request 'ready' does not succeed"
              + " \\(answered 1: no quorum\\), \\d+ s after the start.*; full output: (\\S+)");

  @TempDir private Path folder = Path.of(".");

  private final StringWriter out = new StringWriter();

  @Tag("long")
  @Test
  @Tag("nightly")
  void fails_again_by_its_schedule_and_is_shrunk_to_what_shows_it() {
    String unused = InstalledInterpreter.needed("python3");

    int first =
        minos(
            "run --system maelstrom --workload lin-kv --nodes 3 --time 2s --faults packets-loss"
                + " --seed 3",
            "--program",
            PROGRAM);
    int again = minos("replay latest --times 2");
    int least = minos("shrink latest --budget 60s");

    assertEquals(ExitCode.INVALID, first, out::toString);
    assertEquals(ExitCode.INVALID, again, out::toString);
    assertTrue(out.toString().contains("a violation in 2 of 2 runs"), out::toString);
    assertEquals(ExitCode.INVALID, least, out::toString);
    assertTrue(out.toString().contains("The scenario, which failed in "), out::toString);
    Matcher shrunk = LEAST.matcher(out.toString());
    assertTrue(shrunk.find(), out::toString);
    assertTrue(Integer.parseInt(shrunk.group(1)) < 20, shrunk.group());
  }

  @Test
  void that_does_not_start_is_told_at_once_with_the_workload_that_its_protocol_knows() {
    int code = minos("run --system cs3700 --program false");

    assertEquals(ExitCode.FAILED, code, out::toString);
    assertTrue(out.toString().contains("(processes on this machine), read-write, "), out::toString);
    assertTrue(out.toString().contains("exited with code 1"), out::toString);
  }

  /** A write ends the server. A timer would race with the start, and so with the scenario's end. */
  @Tag("long")
  @Test
  void that_exits_is_shrunk_to_a_scenario_that_fails_again() throws Exception {
    Path store =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: sh -c 'until [ -e {data}/end ]; do sleep 0.02; done; exit 3'
            read: {command: "true"}
            write: {command: "sh -c 'touch {data}/end; sleep 0.5; exit 1'", fail: 1}
            """);
    int first = minos("run --system exec --nodes 1 --time 1s --faults none --program " + store);
    int unused = minos("shrink latest --budget 8s"); // a run takes 2 s or more

    int again = minos("replay " + folder.resolve("latest/scenario.json"));

    assertEquals(ExitCode.UNKNOWN, first, out::toString);
    assertEquals(ExitCode.INVALID, again, out::toString);
  }

  /** Clients wait 5 s for an answer, twice. */
  @Tag("long")
  @Test
  void whose_nodes_have_all_exited_is_not_tested_any_longer() throws Exception {
    String initOk =
        "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}";
    Path program = folder.resolve("crash.sh");
    Files.writeString(program, "read -r init; echo '" + initOk + "'; read -r request; exit 3");

    int code =
        minos(
            "run --system maelstrom --workload echo --nodes 1 --time 60s --faults none",
            "--program",
            "sh " + program);

    assertEquals(ExitCode.UNKNOWN, code, out::toString);
    assertTrue(out.toString().contains("ending the run: all nodes have exited"), out::toString);
    assertTrue(out.toString().contains("n0 exited with code 3"), out::toString);
  }

  @Test
  void leaves_all_that_it_wrote_and_says_where() throws Exception {
    String store = store("echo Error: no disk >&2; seq 20 >&2; exit 7");

    int unused = minos("run --system exec --program " + store);

    Matcher told = WRITTEN.matcher(out.toString());
    assertTrue(told.find(), out::toString);
    assertEquals(21, Files.readAllLines(Path.of(told.group(1))).size());
  }

  /** Takes longer on an overloaded machine, where servers get more time to start. */
  @Tag("long")
  @Test
  void leaves_all_that_it_wrote_if_it_listens_but_is_never_ready() throws Exception {
    String server = "echo no leader yet >&2; exec python3 -m http.server {client} -b {address}";
    String store = store(server);
    Files.writeString(
        Path.of(store),
        "start: {within: 2s}\nready: {command: \"sh -c 'echo no quorum; exit 1'\"}\n",
        StandardOpenOption.APPEND);

    int unused = minos("run --system exec --program " + store);

    Matcher told = NEVER_READY.matcher(out.toString());
    assertTrue(told.find(), out::toString);
    assertEquals("no leader yet", Files.readAllLines(Path.of(told.group(1))).getFirst());
  }

  @Test
  void is_started_once_where_it_is_told_of_no_others() throws Exception {
    int unused = minos("run --system exec --program " + store("exit 7"));

    assertTrue(out.toString().startsWith("store x1 in process"), out::toString);
  }

  @Test
  void is_started_more_often_with_a_warning_where_it_is_told_of_no_others() throws Exception {
    int unused = minos("run --system exec --nodes 3 --program " + store("exit 7"));

    assertTrue(out.toString().contains("warning: these 3 servers have no peers"), out::toString);
  }

  @Test
  void is_refused_by_a_suite_that_starts_it_more_often_where_it_is_told_of_no_others()
      throws Exception {
    Path suite = folder.resolve("s.yaml");
    Files.writeString(
        suite,
        """
        suite: a
        matrix: {system: exec, workload: read-write, in: process, faults: none, program: %s}
        """
            .formatted(store("exit 7")));

    int code = minos("suite " + suite);

    assertEquals(ExitCode.BAD_ARGUMENTS, code, out::toString);
    assertTrue(
        out.toString().contains("s.yaml:2: the servers of exec have no peers"), out::toString);
  }

  /** Described in a file; its only server does as the shell is told. */
  private String store(String script) throws Exception {
    return Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: >-
              sh -c '%s'
            ports: [client]
            read: {command: cat value}
            write: {command: touch value}
            """
                .formatted(script))
        .toString();
  }

  /** A line of words, and what is one word with blanks in it. */
  private int minos(String words, String... more) {
    List<String> all = new ArrayList<>(List.of(words.split(" ")));
    all.addAll(List.of(more));
    all.addAll(List.of("--results", folder.toString()));
    PrintWriter writer = new PrintWriter(out, true);
    return Main.fullCommandLine(
            new Console(writer, writer, false, false, 120), InstalledExtensions.fromClassPath())
        .execute(all.toArray(String[]::new));
  }
}
