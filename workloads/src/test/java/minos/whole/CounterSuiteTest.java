package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("docker") // needs the packaged jar
@DisplayName("A suite on a counter")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CounterSuiteTest {
  private static final String SERVER =
      """
      const counts = {};
      require("node:http").createServer((request, response) => {
        const [, key, amount] = request.url.split("/");
        counts[key] = (counts[key] ?? 0) + Number(amount ?? 0);
        response.end(String(counts[key]));
      }).listen(process.argv[2], "127.0.0.1");
      """;
  private static final String STORE =
      """
      command: node counter.cjs {client}
      ports: [client]
      read: {http: "GET http://127.0.0.1:{client}/{key}"}
      add: {http: "POST http://127.0.0.1:{client}/{key}/{value}"}
      """;
  private static final String SUITE =
      """
      suite: both
      budget: 5m
      must-run: SHARE
      retries: 0
      defaults: {nodes: 3, time: 1s, faults: none}
      matrix: [{workload: [counter, set], seed: 1}]
      """;

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({"50%, 0, answered no read with a list", "100%, 2, cannot check the answer"})
  void skips_the_case_of_a_set_unless_all_cases_must_run(String mustRun, int exit, String text)
      throws Exception {
    assumeTrue(LocalProgram.find("node").isPresent());
    Files.writeString(folder.resolve("counter.cjs"), SERVER);
    Path store = Files.writeString(folder.resolve("store.yaml"), STORE);
    Path suite = Files.writeString(folder.resolve("both.yaml"), SUITE.replace("SHARE", mustRun));

    try (MinosProcess run =
        MinosProcess.start(
            folder.resolve("results"), "suite", suite.toString(), "--program=" + store)) {
      assertEquals(exit, run.exit(), run.said());
      assertTrue(run.said().contains(text), run.said());
    }
  }

  @Test
  void names_the_workload_for_a_store_that_is_a_set() throws Exception {
    assumeTrue(LocalProgram.find("node").isPresent());
    Files.writeString(folder.resolve("counter.cjs"), SERVER.replace("String(counts[key])", "'[]'"));
    Path store = Files.writeString(folder.resolve("store.yaml"), STORE);

    try (MinosProcess run =
        MinosProcess.start(
            folder.resolve("results"), "run", "--program=" + store, "--faults=none")) {
      assertEquals(2, run.exit(), run.said());
      assertTrue(run.said().replaceAll("\\s+", " ").contains("give --workload set"), run.said());
    }
  }
}
