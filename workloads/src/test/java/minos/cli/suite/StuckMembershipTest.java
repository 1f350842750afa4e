package minos.cli.suite;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A case whose change of members cannot be undone")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class StuckMembershipTest {
  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({"1, true", "3, false"})
  void can_be_accepted_only_if_the_store_has_stopped_serving(int seed, boolean hasStopped)
      throws IOException {
    String suite =
        """
        suite: night
        defaults: {in: sim, nodes: 3, time: 8s, faults: members-remove}
        matrix: [{seed: %d, flaw: RP11, expect: valid}]
        """
            .formatted(seed);
    Path file = Files.writeString(folder.resolve("night.yaml"), suite);

    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(List.of("suite", file.toString(), "--results=" + folder));

    assertEquals(2, result.exitCode(), result::text);
    assertTrue(result.text().contains("may not have been healed"), result::text);
    assertEquals(hasStopped, result.text().contains("- {finding"), result::text);
  }
}
