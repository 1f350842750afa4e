package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minos.fault.BuiltInFaultType;
import minos.suite.report.SuiteJson;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The shipped suite")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class ShippedSuitesTest {
  @ParameterizedTest(name = "{0} has at least {1} cases")
  @CsvSource({
    "canary, 8",
    "regression, 30",
    "smoke, 50",
    "nightly, 5000",
    "faults, 200",
    "store-gate, 15",
    "store-night, 4000",
    "gallery, 20",
    "gallery-quick, 6"
  })
  void can_be_run(String suite, int cases) {
    assertTrue(commands(suite).size() >= cases, () -> commands(suite).size() + " cases");
  }

  @Test
  void smoke_and_nightly_begin_with_the_canaries() {
    List<String> canaries = commands("canary");

    assertEquals(canaries, commands("smoke").subList(0, canaries.size()));
    assertEquals(canaries, commands("nightly").subList(0, canaries.size()));
  }

  @Test
  void canary_plants_a_flaw_in_every_run() {
    assertTrue(commands("canary").stream().allMatch(command -> command.contains("--flaw ")));
  }

  @Test
  void faults_has_every_fault_that_ends() {
    String commands = String.join(" ", commands("faults")) + " ";
    Arrays.stream(BuiltInFaultType.values())
        .filter(group -> group != BuiltInFaultType.KILL_FOR_GOOD)
        .filter(group ->
            group != BuiltInFaultType.MEMBERS_JOIN) // the reference store has no spare nodes
        .filter(group -> group != BuiltInFaultType.DELETE_POD) // the suite needs no Kubernetes
        .map(BuiltInFaultType::label)
        .forEach(fault -> assertTrue(commands.contains("--faults " + fault + " "), fault));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"store-gate", "store-night", "smoke"})
  void runs_on_a_store_of_the_user_without_planted_bugs_and_names_what_it_left_out(String suite) {
    Listed listed = list(suite, "--system", "exec", "--program", "../docs/programs/store.yaml");

    List<String> commands = listed.out().lines().toList();
    assertFalse(commands.isEmpty());
    for (String command : commands) {
      assertTrue(command.contains("--system exec") && command.contains("--in process"), command);
      assertTrue(command.contains("--program ../docs/programs/store.yaml"), command);
      assertFalse(command.contains("--flaw") || command.contains("queue"), command);
    }
    assertTrue(listed.err().contains("skipped "), listed.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"nightly", "faults"})
  @Tag("nightly")
  void runs_on_a_store_of_the_user_also_if_it_is_large(String suite) {
    runs_on_a_store_of_the_user_without_planted_bugs_and_names_what_it_left_out(suite);
  }

  @Test
  void store_night_leaves_out_the_faults_that_a_store_is_not_built_for(@TempDir Path folder)
      throws IOException {
    String store = Files.readString(Path.of("../docs/programs/store.yaml"));
    Path file =
        Files.writeString(folder.resolve("cache.yaml"), store + "promises: {faults: [pause]}\n");

    Listed listed = list("store-night", "--system", "exec", "--program", file.toString());

    assertTrue(listed.out().contains("--faults pause "), listed::toString);
    assertFalse(listed.out().contains("kill"), listed::toString);
    assertTrue(listed.err().contains("promises nothing under the fault kill"), listed::toString);
  }

  @ParameterizedTest
  @CsvSource({"store-gate, 1", "store-gate, 20270131", "store-night, 7"})
  void begins_with_every_operation_of_the_store(String suite, String night, @TempDir Path folder)
      throws IOException {
    String store = Files.readString(Path.of("../docs/programs/store.yaml"));
    String more =
        """
        txn: {http: "POST http://{address}:{client}/txn", body: "{value}"}
        operations: {generate: {http: "POST http://{address}:{client}/id"}}
        """;
    Path file = Files.writeString(folder.resolve("txn.yaml"), store + more);
    Path json = folder.resolve("suite.json");

    // No case fits into this budget.
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(
            List.of(
                "suite",
                suite,
                "--program=" + file,
                "--night=" + night,
                "--budget=1s",
                "--results=" + folder,
                "--json=" + json));

    assertEquals(2, result.exitCode(), result.text());
    assertEquals(
        List.of("cas-register", "txn-list-append", "unique-ids"),
        SuiteJson.read("suite.json", Files.readString(json))
            .request()
            .requiredCases()
            .orElseThrow()
            .patterns()
            .stream()
            .map(it -> it.replaceFirst("\\S+\\.(\\S+) .*", "$1"))
            .toList());
  }

  @Test
  void store_gate_sends_a_sql_store_transactions_of_both_kinds(@TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("sql.yaml"),
            """
            command: ./server {client}
            ports: [client]
            client: {jdbc: "jdbc:postgresql://{address}:{client}/postgres"}
            promises: {txn: serializable}
            """);

    Listed listed = list("store-gate", "--program", file.toString());

    for (String workload : List.of("txn-list-append", "txn-rw-register", "bank", "adya-g2")) {
      assertTrue(listed.out().contains("--workload " + workload + " "), listed::toString);
    }
  }

  @Test
  void canary_has_nothing_for_a_store_of_the_user() {
    Listed listed = list("canary", "--system", "exec", "--program", "../docs/programs/store.yaml");

    assertEquals(254, listed.code());
    assertTrue(
        listed.err().contains("only plants bugs in the store that its file names"), listed.err());
  }

  @Test
  void store_gate_is_over_in_minutes() {
    Listed listed =
        list("store-gate", "--system", "exec", "--program", "../docs/programs/store.yaml");

    long seconds = listed.out().lines().count() * 15;
    assertTrue(seconds > 60 && seconds <= 210, seconds + " s of load");
  }

  private static List<String> commands(String suite) {
    Listed listed = list(suite);
    assertEquals(0, listed.code(), listed::toString);
    return listed.out().lines().toList();
  }

  /** What {@code minos suite --list} says. */
  private record Listed(int code, String out, String err) {}

  private static Listed list(String suite, String... options) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(err), false, false, 100);
    List<String> words = new ArrayList<>();
    words.addAll(List.of("suite", Path.of("suites", suite + ".yaml").toString(), "--list"));
    words.addAll(List.of(options));
    int code =
        Main.fullCommandLine(console, InstalledExtensions.fromClassPath())
            .execute(words.toArray(String[]::new));
    return new Listed(code, out.toString(), err.toString());
  }
}
