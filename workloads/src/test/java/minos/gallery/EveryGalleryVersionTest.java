package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The suite of the gallery runs only the versions that a known bug names. */
@Tag("long")
@Tag("alone")
@Tag("nightly")
@DisplayName("Every version in the gallery")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EveryGalleryVersionTest {
  /** A known bug may show without faults, and two seconds may be too few for a verdict. */
  private static final Set<Integer> CHECKED =
      Set.of(ExitCode.VALID, ExitCode.INVALID, ExitCode.UNKNOWN);

  static Stream<String> versions() {
    return new GallerySystems().summaries().keySet().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("versions")
  void starts_and_serves(String version, @TempDir(cleanup = ON_SUCCESS) Path results)
      throws IOException {
    Optional<String> obstacle = obstacle(new GallerySystems().find(version).orElseThrow());
    assumeTrue(obstacle.isEmpty(), obstacle::toString);
    List<String> command = List.of("run", "--system", version, "--faults", "none", "--time", "2s");

    EmbeddedCommandLine.Result run =
        EmbeddedCommandLine.execute(
            Stream.concat(command.stream(), Stream.of("--results", results.toString())).toList());

    assertFalse(run.text().contains("javac failed"), run::text);
    assumeFalse(run.text().contains("cannot fetch " + version), run::text);
    assertTrue(
        CHECKED.contains(run.exitCode()) && hasSuccessfulOperation(results),
        () -> run.text() + "\nminos " + String.join(" ", command));
  }

  /** Why it cannot run here, in the world that it chooses by default. */
  private static Optional<String> obstacle(SystemUnderTest system) {
    String chosen = system.defaultOptions().getOrDefault("in", World.SIM.label());
    return Stream.of(World.values())
        .filter(world -> world.label().equals(chosen))
        .findFirst()
        .flatMap(system::unavailable);
  }

  private static boolean hasSuccessfulOperation(Path results) throws IOException {
    try (Stream<Path> files = Files.walk(results)) {
      Optional<Path> history = files.filter(file -> file.endsWith("history.jsonl")).findFirst();
      return history.isPresent() && Files.readString(history.get()).contains("\"type\":\"ok\"");
    }
  }
}
