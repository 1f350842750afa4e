package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.World;
import minos.store.ExecSystem;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The description of a real store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RealStoresTest {
  private static final int LINES_MAX = 70;
  private static final int PROGRAM_LINES_MAX = 80;
  private static final Pattern NO_CODE = Pattern.compile("\\s*(import .*|//.*|/?\\*.*|#.*|)");

  static List<Path> descriptions() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("stores"), 2)) {
      return files
          .filter(file ->
              file.toString().endsWith(".yaml")
                  && !file.endsWith("gallery.yaml")
                  && !file.endsWith("compose.yaml"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("descriptions")
  void is_short_and_good_for_processes_and_containers(Path file) throws IOException {
    var worlds = new ExecSystem().bringing(List.of(file.toString())).worlds();

    // The PostgreSQL of conda-forge finds its time zones only in the folder into which it was
    // fetched.
    assertTrue(
        worlds.contains(World.DOCKER) || file.endsWith("postgresql/serializable.yaml"),
        worlds::toString);
    assertTrue(
        worlds.contains(World.PROCESS)
            || Files.readString(file.resolveSibling("gallery.yaml"))
                .contains("needs-containers: true"),
        worlds::toString);
    assertTrue(Files.readAllLines(file).size() <= LINES_MAX);
  }

  /**
   * Whatever else stands in the way of a store is mended in Minos. The state machine that a Raft
   * library needs is a part of the store.
   */
  @ParameterizedTest
  @MethodSource("descriptions")
  void needs_at_most_a_small_program(Path file) throws IOException {
    int lines = 0;
    try (Stream<Path> sources = Files.list(file.resolveSibling("."))) {
      for (Path source :
          sources.filter(it -> it.toString().matches(".*\\.(java|py|sh)")).toList()) {
        lines += source.toString().endsWith("StateMachine.java") ? 0 : linesOfCode(source);
      }
    }

    assertTrue(lines <= PROGRAM_LINES_MAX, file + " needs " + lines + " lines");
  }

  /** Without comments, so that nobody saves them. */
  private static int linesOfCode(Path source) throws IOException {
    try (Stream<String> lines = Files.lines(source)) {
      return (int) lines.filter(line -> !NO_CODE.matcher(line).matches()).count();
    }
  }
}
