package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.LogLineRules;
import minos.cluster.World;
import minos.history.History;
import minos.outcome.Outcome;
import minos.results.RunFolder;
import minos.results.SampleRun;
import minos.results.logs.NodeLogs;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The rules for the lines of logs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogLineCheckTest {
  private static final LogLineCheck CHECK =
      new LogLineCheck(
          new LogLineRules(
              List.of(), List.of(Pattern.compile("panic")), List.of(Pattern.compile("snapshot"))),
          List.of(),
          World.PROCESS);

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "installed a snapshot, VALID, ''",
    "started, UNKNOWN, snapshot",
    "snapshot: panic, INVALID, n2 logged \"snapshot: panic\""
  })
  void decide_the_verdict(String line, Validity expected, String reason) {
    Verdict verdict = CHECK.check(List.of(new NodeLogs.Line(1, "n2", line)));

    assertEquals(expected, verdict.validity());
    assertTrue(String.join("", verdict.reasons()).contains(reason), verdict::toString);
  }

  @Test
  void find_the_earliest_forbidden_line_of_long_logs(@TempDir Path folder) throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("nodes/n1")).resolve("log"), "3.0 late panic\n");
    Files.writeString(
        Files.createDirectories(folder.resolve("nodes/n2")).resolve("log"),
        "1.0 snapshot\n".repeat(30_000) + "2.0 failed\n" + "x".repeat(1_000) + " panic\n4.0 panic");

    Outcome outcome =
        CHECK.addTo(
            Outcome.EMPTY,
            NodeLogs.of(new RunFolder(folder), SampleRun.INFO, new History(List.of())));
    Verdict verdict = outcome.runVerdict();

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(3, outcome.distinctFindings().size(), "a known line must hide no other");
    assertTrue(
        verdict.reasons().getFirst().matches(".* n2 logged .* at 2\\.000 s\\."), verdict::toString);
  }
}
