package minos.cli.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import minos.cli.Console;
import minos.cluster.StoreChoices;
import minos.cluster.World;
import minos.local.LocalProgram;
import minos.store.StoreTrial;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("minos try")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class TryCommandTest {
  private static final Path PROGRAMS = Path.of("..", "docs", "programs").toAbsolutePath();

  @TempDir private Path folder = Path.of(".");

  private final StringWriter out = new StringWriter();

  @BeforeEach
  void needsPython() {
    assumeTrue(LocalProgram.find("python3").isPresent(), "there is no python3 on the PATH");
  }

  @Test
  void shows_each_request_with_its_answer_and_what_it_means() {
    int code = run(PROGRAMS.resolve("store.yaml"));

    assertEquals(0, code, out::toString);
    assertTrue(
        out.toString()
            .matches(
                """
                (?s).*
                cas 1 \\[7,9\\]
                  sent        PUT http://127.0.0.1:\\d+/1\\?was=7 9
                  received    answered 409: it is another
                  understood  fail, because the value differed: answered 409: it is another
                .*\
                """),
        out::toString);
  }

  @Test
  void shows_the_lines_of_a_client_program() {
    int code = run(PROGRAMS.resolve("store-client.yaml"));

    assertEquals(0, code, out::toString);
    assertTrue(
        out.toString()
            .contains(
                """
                  sent        {"id":3,"f":"read","key":1}
                  received    {"id": 3, "type": "ok", "value": 7}
                  understood  ok 7
                """),
        out::toString);
  }

  @Test
  void names_the_answer_that_the_description_gets_wrong() throws Exception {
    String store = Files.readString(PROGRAMS.resolve("store.yaml"));
    Path file = folder.resolve("store.yaml");
    Files.writeString(
        file, store.replace("absent: 404", "").replace("store.py", PROGRAMS + "/store.py"));

    int code = run(file);

    assertEquals(2, code, out::toString);
    assertTrue(
        out.toString()
            .contains("  understood  fail: answered 404\n  WRONG       expected ok nil\n"),
        out::toString);
  }

  @Test
  void ends_with_the_error_that_the_server_logged_for_a_request_it_did_not_understand()
      throws Exception {
    String program = Files.readString(PROGRAMS.resolve("store.py"));
    Path server = folder.resolve("store.py");
    Files.writeString(
        server,
        program.replace("values[url.path] = value", "raise ValueError('no field \"value\"')"));
    String store = Files.readString(PROGRAMS.resolve("store.yaml"));
    Path file = folder.resolve("store.yaml");
    Files.writeString(file, store.replace("store.py", server.toString()) + "takeover: 100ms\n");

    int code = run(file);

    assertEquals(2, code, out::toString);
    assertTrue(
        out.toString().matches("(?s).*\nn1: .*ValueError: no field \"value\".*\n\nSome steps .*"),
        out::toString);
  }

  @Test
  void accepts_the_description_of_a_store_that_shows_a_write_late() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: sleep 100
            write: {command: "sh -c 'echo {value} >new{key}'"}
            read: {command: "sh -c 'touch old{key} new{key}; cat old{key}; cp new{key} old{key}'"}
            """);

    assertEquals(0, run(file), out::toString);
    assertTrue(out.toString().contains("correct only on retry"), out::toString);
  }

  @Test
  void objects_to_servers_that_form_no_cluster() throws Exception {
    String store = Files.readString(PROGRAMS.resolve("store.yaml"));
    Path file = folder.resolve("store.yaml");
    Files.writeString(
        file,
        store.replace("store.py", PROGRAMS + "/store.py").replace("{others...}", "")
            + "takeover: 200ms\nroles: {server: {count: 2}}\n");

    assertEquals(2, run(file), out::toString);
    assertTrue(
        out.toString().matches("(?s).*read 9 at n2.*the servers did not form a cluster.*"),
        out::toString);
  }

  @Test
  void restarts_a_node_and_cuts_it_off() {
    assertEquals(0, run(PROGRAMS.resolve("store.yaml"), "--nodes", "3"), out::toString);
    assertTrue(
        out.toString()
            .contains(
                """
                kill n1, and start it again
                  the store serves again

                cut n1 off, and heal that
                  the store serves again
                """),
        out::toString);
  }

  @Test
  void names_the_takeover_that_a_slow_failover_needs() throws Exception {
    // Writes fail from the first one that finds n1 down, until 3 s later.
    Files.writeString(
        folder.resolve("write.sh"),
        """
        kill -0 "$(cat n1.pid)" || { [ -e down ] || date -d '3 seconds' +%s%N >down; }
        [ ! -e down ] || [ "$(date +%s%N)" -gt "$(cat down)" ] || exit 1
        echo "$2" >"r$1"
        """);
    Files.writeString(
        folder.resolve("server.sh"),
        "echo $$ >n$1.pid; exec python3 -m http.server -b 127.0.0.1 $2");
    String store =
        """
        name: slow
        command: sh server.sh {number} {client}
        ports: [client]
        promises: {faults: [kill]}
        read: {command: "cat r{key}", absent: 1}
        write: {command: "sh write.sh {key} {value}"}
        takeover: 1s
        """;

    assertEquals(
        0, run(Files.writeString(folder.resolve("a.yaml"), store), "--nodes", "3"), out::toString);
    assertTrue(
        out.toString().matches("(?s).*advice .* needs 'takeover: ([6-9]|1\\d)s'.*"), out::toString);
  }

  @Test
  void names_the_line_of_a_command_that_works_only_once() throws Exception {
    String store = Files.readString(PROGRAMS.resolve("store.yaml"));
    Files.writeString(
        folder.resolve("once.sh"), "mkdir $1/db || exit 3; shift; exec python3 \"$@\"");
    Path file = folder.resolve("store.yaml");
    Files.writeString(
        file, store.replace("python3 store.py", "sh once.sh {data} " + PROGRAMS + "/store.py"));

    assertEquals(2, run(file, "--nodes", "1"), out::toString);
    assertTrue(
        out.toString().matches("(?s).*WRONG .*code 3.*store.yaml:\\d+: the command must also .*"),
        out::toString);
  }

  @Test
  void starts_servers_with_commands_of_their_own_in_turn() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: [sleep 91, sleep 92, sleep 93]
            start: {head-start: 1ms}
            roles: {server: {count: 4}}
            promises: {faults: [pause]}
            read: {command: "cat r{key}", absent: 1}
            write: {command: "sh -c 'echo {value} >r{key}'"}
            """);
    List<String> steps = new ArrayList<>();
    StoreTrial.Listener listener =
        new StoreTrial.Listener() {
          @Override
          public void at(String step, String share) {
            steps.add(step);
          }

          @Override
          public void onStarted(String node, String command, String address) {}

          @Override
          public void onStep(StoreTrial.Step step) {}

          @Override
          public void onFault(String fault, Optional<String> problem) {}

          @Override
          public void onSlowFailover(Duration outage, Duration takeover) {}

          @Override
          public void onServerLog(String node, String output) {}
        };

    assertTrue(StoreTrial.of(file, StoreChoices.NONE).run(World.PROCESS, 4, List.of(), listener));
    assertEquals(3, Collections.frequency(steps, "starting server"), steps::toString);
  }

  @Test
  void says_what_a_container_would_need() {
    int code = run(PROGRAMS.resolve("store.yaml"), "--in", "DOCKER");

    assertEquals(1, code, out::toString);
    assertTrue(
        out.toString().contains("store.yaml has no 'image' or 'build'; add it, or drop --in"),
        out::toString);
  }

  @Test
  void needs_a_server() {
    int code = run(PROGRAMS.resolve("store.yaml"), "--in", "PROCESS", "--nodes", "0");

    assertEquals(1, code, out::toString);
    assertEquals("minos: --nodes 0: must be at least 1\n", out.toString());
  }

  private Path storeWith(String lines) throws IOException {
    String store =
        Files.readString(PROGRAMS.resolve("store.yaml"))
            .replace("store.py", PROGRAMS + "/store.py");
    return Files.writeString(folder.resolve("store.yaml"), store + lines);
  }

  @Test
  void tries_one_workload_after_its_own_setup() throws Exception {
    Path file =
        storeWith(
"""
add: {command: "false"}
setup: [{workload: set, command: "false"}, {workload: register, command: touch done}]
""");

    assertEquals(0, run(file, "--nodes=1", "--workload=register"), out::toString);
    assertTrue(Files.exists(folder.resolve("done")));
    assertEquals(1, run(file, "--workload=bank"));
    assertTrue(out.toString().contains("can run only"), out::toString);
  }

  @Test
  void quotes_the_answer_to_leads_while_it_waits() throws Exception {
    Path file =
        storeWith(
"""
setup: {command: "true"}
takeover: 1ms
leads: {command: "sh -c 'echo no quorum; echo >>asked; test $(wc -l <asked) -gt 15'"}
""");

    int unused = run(file, "--nodes=1");

    assertTrue(out.toString().contains("no server (n1: answered 1: no quorum)"), out::toString);
  }

  private int run(Path file, String... options) {
    PrintWriter writer = new PrintWriter(out, true);
    Console console = new Console(writer, writer, false, false, 100);
    List<String> words = new ArrayList<>(List.of(options));
    words.add(file.toString());
    return new CommandLine(new TryCommand(console))
        .setExecutionExceptionHandler((e, line, parsed) -> {
          console.complain(String.valueOf(e.getMessage()));
          return 1;
        })
        .execute(words.toArray(String[]::new));
  }
}
