package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.stream.Stream;
import minos.check.Validity;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A failure of liveness that a hunt finds")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class LivenessReproductionTest {
  /** With EL08 nobody is elected, which violates neither the model nor an invariant. */
  private static final String TEST =
      " --flaw EL08 --workload register --faults kill --time 3s --seed 1";

  private static final String FINDING = "no response after healing";
  private static final String REPRODUCE = "reproduce it with: ./minos ";

  @TempDir Path results;

  @Test
  void shows_in_the_command_that_the_hunt_prints() {
    String hunt = minos("hunt --catches 1 --runs 1" + TEST).text();
    String command = hunt.substring(hunt.indexOf(REPRODUCE) + REPRODUCE.length()).strip();

    String again = minos(command).text();

    assertTrue(again.contains("caught by liveness: The nodes did not recover: " + FINDING), again);
  }

  @Test
  void shows_in_a_swarm_run_and_its_replay() {
    assertShowsFailure(stored("run --in sim --swarm" + TEST));
    assertShowsFailure(stored("replay latest"));
  }

  @Test
  void shows_in_a_run_that_checks_the_nodes_and_in_the_command_that_repeats_it() {
    EmbeddedCommandLine.Result run = stored("run --in sim --check-nodes" + TEST);

    assertShowsFailure(run);
    assertTrue(run.text().contains(" --check-nodes"), run::text);
  }

  @Test
  void shows_in_the_shrunk_run_and_its_replay() {
    assertEquals(ExitCode.UNKNOWN, stored("run --in sim" + TEST).exitCode());

    assertShowsFailure(stored("shrink latest --budget 5s"));
    assertShowsFailure(stored("replay latest"));
  }

  @Test
  void is_shrunk_if_it_is_only_a_broken_promise_of_availability() {
    String test = "run --in sim --faults kill-all --time 8s --seed 1 --set availability=total";
    assertEquals(ExitCode.INVALID, stored(test).exitCode());

    EmbeddedCommandLine.Result least = stored("shrink latest --budget 5s");

    assertEquals(ExitCode.INVALID, least.exitCode(), least::text);
    assertTrue(least.text().contains("but the test requires all"), least::text);
  }

  private static void assertShowsFailure(EmbeddedCommandLine.Result result) {
    assertEquals(ExitCode.of(Validity.INVALID), result.exitCode(), result::text);
    assertTrue(result.text().contains("The nodes did not recover: "), result::text);
  }

  private EmbeddedCommandLine.Result stored(String command) {
    return minos(command, "--results", results.toString());
  }

  private static EmbeddedCommandLine.Result minos(String command, String... more) {
    return EmbeddedCommandLine.execute(
        Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toList());
  }
}
