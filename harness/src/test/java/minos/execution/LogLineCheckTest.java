package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Pattern;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.LogLines;
import minos.results.logs.NodeLogMerger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The rules for the lines of logs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogLineCheckTest {
  private static final LogLineCheck CHECK =
      new LogLineCheck(
          new LogLines(
              List.of(), List.of(Pattern.compile("panic")), List.of(Pattern.compile("snapshot"))),
          List.of());

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "installed a snapshot, VALID, ''",
    "started, UNKNOWN, snapshot",
    "snapshot: panic, INVALID, n2 logged \"snapshot: panic\""
  })
  void decide_the_verdict(String line, Validity expected, String reason) {
    Verdict verdict = CHECK.check(List.of(new NodeLogMerger.Line(1, "n2", line)));

    assertEquals(expected, verdict.validity());
    assertTrue(String.join("", verdict.reasons()).contains(reason), verdict::toString);
  }
}
