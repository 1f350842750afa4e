package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A suite whose store fails without a wrong answer")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
@Tag("alone")
class FailingStoreSuiteTest {
  private static final String PROMISE = "faults: kill, fault-interval: 500ms, recovery: 1s";

  @TempDir private Path folder = Path.of(".");

  @Test
  void fails_if_the_store_promised_to_recover() throws IOException {
    String unused = InstalledInterpreter.needed("perl");

    EmbeddedCommandLine.Result result = suite("process", scenario("unavailable", PROMISE));

    assertEquals(ExitCode.INVALID, result.exitCode(), result::text);
    String junit = junit();
    assertTrue(junit.contains("tests=\"1\" failures=\"1\" errors=\"0\" skipped=\"0\""), junit);
    assertTrue(
        junit.contains(
            "<failure type=\"violation\" message=\"DID NOT RECOVER: Final reads did not succeed"
                + " within 1.0 s after the faults were healed"),
        junit);
    assertTrue(junit.contains("Last answers of the servers: n1: answered 503: no leader."), junit);
  }

  @Test
  void is_unknown_if_a_server_crashed() throws IOException {
    String unused = InstalledInterpreter.needed("perl");

    EmbeddedCommandLine.Result result = suite("process", scenario("crash", "faults: none"));

    assertEquals(ExitCode.UNKNOWN, result.exitCode(), result::text);
    assertFalse(result.text().contains("again  "), result::text);
    String junit = junit();
    assertTrue(junit.contains("<error type=\"unknown\" message=\"SERVER FAILED: "), junit);
    assertTrue(junit.contains("last output: panic: index out of range."), junit);
  }

  @Nested
  @NeedsEngine
  @DisplayName("in containers")
  class InContainers {
    @Test
    @Tag("nightly")
    void fails_if_the_store_promised_to_recover_unless_a_supervisor_restarts_it()
        throws IOException {
      EmbeddedCommandLine.Result result =
          suite(
              "docker",
              scenario("unavailable", PROMISE),
              scenario("read-only", PROMISE),
              scenario("crash", "faults: none, recovery: 1s"),
              scenario("supervised", "faults: none, recovery: 5s"));

      assertEquals(ExitCode.INVALID, result.exitCode(), result::text);
      String junit = junit();
      assertTrue(junit.contains("tests=\"4\" failures=\"3\" errors=\"1\" skipped=\"0\""), junit);
      assertTrue(junit.contains("Last answers of the servers: n1: answered 503: no leader"), junit);
      assertTrue(
          junit.contains(
              "DID NOT RECOVER: No server answered write within 1.0 s after the faults were healed,"
                  + " although reads succeeded"),
          junit);
      assertTrue(junit.contains("last output: panic: index out of range."), junit);
      assertTrue(junit.contains("<error type=\"unknown\" message=\"SERVER FAILED: "), junit);
      assertEquals(
          4,
          Pattern.compile("fingerprint=\\w+")
              .matcher(junit)
              .results()
              .map(MatchResult::group)
              .distinct()
              .count(),
          "failures of different stores are different findings: " + junit);
    }

    @Test
    @Tag("nightly")
    void ends_the_run_when_all_servers_have_exited() {
      EmbeddedCommandLine.Result result =
          EmbeddedCommandLine.execute(
              List.of(
                  "run",
                  "--in",
                  "docker",
                  "--system",
                  "exec",
                  "--program",
                  program("crash").toString(),
                  "--faults",
                  "none",
                  "--results",
                  folder.resolve("results").toString()));

      assertEquals(ExitCode.UNKNOWN, result.exitCode(), result::text);
      assertTrue(result.text().contains("ending the run: all nodes have exited"), result::text);
      assertTrue(result.text().contains("SERVER FAILED"), result::text);
    }
  }

  private static String scenario(String store, String options) {
    return "  - {name: %s, program: %s, %s}\n".formatted(store, program(store), options);
  }

  private static Path program(String store) {
    return Path.of("src", "test", "programs", "failing", store + ".yaml").toAbsolutePath();
  }

  private EmbeddedCommandLine.Result suite(String world, String... scenarios) throws IOException {
    Path file = folder.resolve("failing.yaml");
    Files.writeString(
        file,
        """
        suite: failing
        retries: 1
        defaults: {system: exec, in: %s, workload: read-write, nodes: 1, time: 1500ms}
        scenarios:
        """
                .formatted(world)
            + String.join("", scenarios));
    return EmbeddedCommandLine.execute(
        List.of(
            "suite",
            file.toString(),
            "--parallel",
            Integer.toString(scenarios.length),
            "--results",
            folder.resolve("results").toString(),
            "--junit-xml",
            folder.resolve("junit.xml").toString()));
  }

  private String junit() throws IOException {
    return Files.readString(folder.resolve("junit.xml"));
  }
}
