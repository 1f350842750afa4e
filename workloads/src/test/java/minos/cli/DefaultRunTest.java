package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@DisplayName("The default run of the reference store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class DefaultRunTest {
  @TempDir private Path results = Path.of(".");

  @ParameterizedTest
  @CsvSource({"--seed=1, --rate=100, 0", "--seed=2, --rate=5, 0", "--seed=1, --flaw=ST02, 1"})
  void begins_with_a_power_loss_of_all_nodes_that_shows_a_missing_fsync(
      String seed, String option, int exitCode) throws IOException {
    EmbeddedCommandLine.Result run =
        EmbeddedCommandLine.execute(
            List.of("run", "--in=sim", "--time=10s", seed, option, "--results=" + results));
    JsonNode first =
        new ObjectMapper().readTree(results.resolve("latest/faults.json").toFile()).at("/faults/0");

    assertEquals(exitCode, run.exitCode(), run::text);
    assertTrue(first.toString().contains("power-loss-all"), first::toString);
    assertFalse(run.text().contains("durability"), run::text);
  }
}
