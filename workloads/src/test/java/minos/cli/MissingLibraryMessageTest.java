package minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts Minos in a JVM of its own, with some jars taken off the class path. */
@DisplayName("Without a library that a build left out")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class MissingLibraryMessageTest {
  private static final String TO_DO =
      ", which is not on the class path; add the dependency minos:minos-harness, which includes it";

  @TempDir private Path results = Path.of(".");

  /** What the command came to. */
  private record Result(int exit, String said) {}

  @Test
  void a_run_in_containers_names_the_dependency_to_add() throws Exception {
    assertEquals(
        new Result(
            ExitCode.FAILED,
            "minos: cannot run in docker: containers need Testcontainers"
                + TO_DO
                + " (or use --in sim)\n"),
        run("testcontainers|docker-java", "run", "--in", "docker"));
  }

  @Test
  void a_run_anywhere_takes_the_simulation() throws Exception {
    Result result =
        run("testcontainers|docker-java", "run", "--time", "1s", "--faults", "none", "--seed", "1");

    assertEquals(ExitCode.VALID, result.exit(), result.said());
    assertTrue(result.said().contains("in sim (no containers: containers need"), result.said());
  }

  @Test
  void a_suite_names_the_dependency_to_add() throws Exception {
    assertEquals(
        new Result(ExitCode.FAILED, "minos: YAML files need snakeyaml-engine" + TO_DO + "\n"),
        run("yaml", "suite", "suites/smoke.yaml", "--list"));
  }

  private Result run(String without, String... arguments) throws IOException, InterruptedException {
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> !Path.of(jar).getFileName().toString().matches(".*(" + without + ").*"))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dminos.results=" + results,
                "-cp",
                classPath,
                "minos.cli.Main"));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), said);
  }
}
