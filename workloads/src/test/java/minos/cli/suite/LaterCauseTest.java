package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A bug that shows only after another one in the same run")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class LaterCauseTest {
  private static final String SECOND_CAUSE = "acknowledged before a majority had received it";

  @TempDir private Path folder = Path.of(".");

  private EmbeddedCommandLine.Result suite(String flaws, String quarantine) throws IOException {
    String text =
        """
        suite: night
        defaults: {in: sim, nodes: 3, time: 8s, concurrency: 10, rate: 100, fault-schedule: dense}
        matrix: [{faults: available, seed: 1000001, flaw: "%s", expect: valid}]
        quarantine: [%s]
        """
            .formatted(flaws, quarantine);
    Path file = Files.writeString(folder.resolve("night.yaml"), text);
    return EmbeddedCommandLine.execute(List.of("suite", file.toString(), "--results=" + folder));
  }

  @Test
  void fails_a_suite_that_accepts_the_first() throws IOException {
    String block =
        suite("RD12", "")
            .text()
            .lines()
            .filter(it -> it.contains("- {finding"))
            .map(it -> it.substring(it.indexOf('{')))
            .collect(Collectors.joining(","));

    EmbeddedCommandLine.Result both = suite("RD12,RP01", block);

    assertEquals(1, both.exitCode(), both.text());
    assertTrue(both.text().contains("shows as: " + SECOND_CAUSE), both.text());
    String page = Files.readString(folder.resolve("latest/report.html"));
    int first = page.indexOf("Cause: a follower answered");
    assertTrue(0 < first && first < page.indexOf("Another cause: " + SECOND_CAUSE));
  }
}
