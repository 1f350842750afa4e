package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gradle finds all that the tests of {@code docs/example} need by the dependencies that its {@code
 * build.gradle.kts} names. Any Gradle will do, also one too old to read that file or to start on
 * this JDK: it only resolves, and the tests are compiled and run without it.
 */
@Tag("docker")
@Tag("long")
@DisplayName("The example project, by Gradle")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("nightly")
@Tag("release")
class GradleExampleTest {
  private static final Path EXAMPLE = Path.of("..", "docs", "example");
  private static final Pattern DEPENDENCY = Pattern.compile("test\\w+\\((\"[^\"]+\")\\)");
  private static final long SECONDS_MAX = 240;
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  private static final String LAUNCH =
      """
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

      class Launch {
        public static void main(String[] classes) {
          var summary = new SummaryGeneratingListener();
          var request = LauncherDiscoveryRequestBuilder.request();
          for (String each : classes) request.selectors(DiscoverySelectors.selectClass(each));
          LauncherFactory.create().execute(request.build(), summary);
          summary.getSummary().printFailuresTo(new java.io.PrintWriter(System.out, true));
          System.out.println("succeeded: " + summary.getSummary().getTestsSucceededCount());
          System.exit(summary.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
        }
      }
      """;

  @TempDir private Path folder = Path.of(".");

  @Test
  void has_the_dependencies_that_its_tests_need() throws Exception {
    assumeTrue(isOnPath("gradle"), "no gradle on the PATH");
    Path repository = folder.resolve("repository");
    LocalArtifacts.install(repository);
    String dependencies =
        DEPENDENCY
            .matcher(Files.readString(EXAMPLE.resolve("build.gradle.kts")))
            .results()
            .map(found -> found.group(1))
            .collect(Collectors.joining(", "));
    Files.writeString(
        folder.resolve("build.gradle"),
        """
        repositories { maven { url '%s' }; maven { url '%s' } }
        configurations { example }
        dependencies { example %s }
        task classPath { doLast { println 'path=' + configurations.example.asPath } }
        """
            .formatted(repository, LocalArtifacts.fetched(), dependencies));
    Path launch = Files.writeString(folder.resolve("Launch.java"), LAUNCH);
    List<String> sources;
    try (Stream<Path> files = Files.walk(EXAMPLE.resolve("src"))) {
      sources = files.map(Path::toString).filter(name -> name.endsWith(".java")).toList();
    }

    String resolved = run("gradle", "--no-daemon", "--offline", "--quiet", "classPath");
    String path =
        resolved.lines().filter(line -> line.startsWith("path=")).findFirst().orElseThrow();
    String classes = path.substring("path=".length()) + File.pathSeparator + folder.resolve("out");
    List<String> compile =
        new ArrayList<>(
            List.of(jdk("javac"), "-J" + QUICK_START, "-d", folder.resolve("out").toString()));
    compile.addAll(List.of("-cp", classes));
    compile.addAll(
        sources.stream().map(name -> Path.of(name).toAbsolutePath().toString()).toList());
    run(compile.toArray(String[]::new));
    String tests =
        run(
            jdk("java"),
            QUICK_START,
            "-cp",
            classes,
            launch.toString(),
            "example.TicketsTest",
            "example.StoreTest");

    assertTrue(tests.contains("succeeded: 12"), tests);
  }

  private static boolean isOnPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
  }

  private static String jdk(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }

  private String run(String... command) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .remove("JAVA_HOME"); // Gradle starts on the Java that it was installed for
    builder.environment().put("GRADLE_OPTS", QUICK_START);
    Process process = builder.start();
    boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    process.destroyForcibly().waitFor();
    String said = Files.readString(output);
    assertTrue(ended, () -> command[0] + " does not end: " + said);
    assertEquals(0, process.exitValue(), said);
    return said;
  }
}
