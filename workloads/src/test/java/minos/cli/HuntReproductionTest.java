package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The command with which minos hunt reproduces a bug that clients did not see")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class HuntReproductionTest {
  private static final String REPEAT = "reproduce it with: ./minos ";

  @Test
  void catches_the_bug_again_with_the_same_seeds_of_parts() {
    String command =
        reproduction(
            "hunt --part-seed network=6 --flaw CM01 --judge invariant --faults kill,partition"
                + " --time 15s --seed 5 --catches 1 --runs 2");

    assertTrue(command.endsWith(" --time 15s --seed 5 --part-seed network=6"), command);
    String again = minos(command);
    assertTrue(again.contains("1 of 1 flaws caught; 1 run in "), again);
  }

  /** This run draws a third of the usual time. A hunt with that time would draw a third of it. */
  @Test
  void leaves_to_the_hunt_what_it_draws() {
    assertEquals(
        "hunt --catches 1 --budget 1m --flaw CL01 --workload mixed --seed 37",
        reproduction("hunt --flaw CL01 --judge invariant --seed 37 --catches 1 --runs 1"));
  }

  @Test
  @Tag("nightly")
  void has_the_settings_of_the_workload() {
    String command =
        reproduction("hunt --flaw CL01 --judge invariant --set surge=3 --catches 1 --runs 9");

    assertTrue(command.contains(" --set surge=3 --seed "), command);
  }

  private static String reproduction(String hunt) {
    String text = minos(hunt);
    return text.lines()
        .filter(line -> line.startsWith(REPEAT))
        .map(line -> line.substring(REPEAT.length()))
        .findFirst()
        .orElse(text);
  }

  private static String minos(String words) {
    return EmbeddedCommandLine.execute(List.of(words.split(" "))).text();
  }
}
