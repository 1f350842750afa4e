package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Dense faults on the reference store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DenseFaultsTest {

  @TempDir private Path results = Path.of(".");

  private EmbeddedCommandLine.Result minos(String line) {
    return EmbeddedCommandLine.execute(
        Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--results=" + results)).toList());
  }

  @ParameterizedTest
  @ValueSource(ints = 3)
  @Tag("computing")
  void raise_no_false_alarm(int nodes) {
    EmbeddedCommandLine.Result runs =
        minos(
            "run --in=sim --fault-schedule=dense --faults=available --time=20s --seed=1 --runs=4"
                + " --nodes="
                + nodes);

    assertEquals(0, runs.exitCode(), runs.text());
  }

  @ParameterizedTest
  @ValueSource(ints = 5)
  @Tag("computing")
  @Tag("nightly")
  void raise_no_false_alarm_with_more_nodes(int nodes) {
    raise_no_false_alarm(nodes);
  }

  @Test
  @Tag("computing")
  @Tag("nightly")
  void are_recorded_with_their_events_and_repeated_and_shrunk() throws IOException {
    EmbeddedCommandLine.Result run =
        minos(
            "run --in=sim --fault-schedule=dense --faults=partition,kill --nodes=3 --time=10s"
                + " --seed=2 --flaw=RD01");
    assertEquals(1, run.exitCode(), run.text());
    Path first = results.resolve("latest").toRealPath();
    assertTrue(Files.readString(first.resolve("faults.json")).contains("\"after\" : \"write\""));

    assertTrue(minos("replay " + first).text().contains("byte-identical"));
    EmbeddedCommandLine.Result shrunk = minos("shrink --budget=30s " + first);
    assertTrue(shrunk.text().contains("NOT LINEARIZABLE"), shrunk.text());
  }

  @Test
  void can_put_back_an_older_log() throws IOException {
    EmbeddedCommandLine.Result unused =
        minos("run --in=sim --faults=disk-revert-log-n1 --nodes=3 --time=15s --seed=1");

    assertTrue(
        Files.readString(results.resolve("latest/faults.json"))
            .contains("replaced by its older copy"));
  }
}
