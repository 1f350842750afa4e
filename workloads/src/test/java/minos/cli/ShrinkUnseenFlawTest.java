package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A flaw of which clients saw nothing")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class ShrinkUnseenFlawTest {
  private static final String RULE = "A majority must confirm the leader before it serves reads";

  @TempDir private Path folder = Path.of(".");

  @Test
  void is_shrunk_to_a_run_that_breaks_a_rule_of_the_protocol_whenever_it_is_done_again()
      throws IOException {
    EmbeddedCommandLine.Result run =
        minos("run --in sim --time 5s --seed 3 --flaw RD01 --faults partition,kill,pause");
    EmbeddedCommandLine.Result least = minos("shrink latest");
    String report = Files.readString(folder.resolve("latest/report.html"));
    EmbeddedCommandLine.Result again = minos("replay latest");
    EmbeddedCommandLine.Result judged = minos("check latest");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertTrue(report.contains("Shrunk from "), report);
    assertTrue(
        least
            .text()
            .contains("happens: The nodes violated an invariant of their protocol, " + RULE),
        least.text());
    for (EmbeddedCommandLine.Result wrong : List.of(least, again, judged)) {
      assertEquals(ExitCode.INVALID, wrong.exitCode(), wrong.text());
      assertTrue(wrong.text().contains("NOT VALID · register"), wrong.text());
      assertTrue(wrong.text().contains("The nodes violated an invariant"), wrong.text());
    }
  }

  private EmbeddedCommandLine.Result minos(String words) {
    List<String> all = new ArrayList<>(List.of(words.split(" ")));
    all.addAll(List.of("--results", folder.toString()));
    return EmbeddedCommandLine.execute(all);
  }
}
