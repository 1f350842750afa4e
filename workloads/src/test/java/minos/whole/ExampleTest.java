package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import minos.cluster.World;
import minos.systems.RaftKv;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds {@code docs/example} as its reader would: a project of its own, Maven, and of Minos
 * nothing but what {@code mvn install} would have installed. Whatever else it needs comes from the
 * repository of this build first, so that it takes seconds and no network.
 */
@Tag("docker")
@DisplayName("The example project")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ExampleTest {
  private static final Path HOME = Path.of("..");
  private static final Path EXAMPLE = HOME.resolve("docs/example");
  private static final long SECONDS_MAX = 540;

  @TempDir private Path folder = Path.of(".");

  @Test
  @Tag("long")
  @Tag("alone") // Two of its tests run in real time.
  @Tag("nightly")
  @Tag("release")
  void runs_its_tests_with_nothing_but_the_installed_jars() throws Exception {
    LocalArtifacts.install(folder.resolve("repository"));
    Path project = copy(EXAMPLE, folder.resolve("example"));

    boolean hasEngine = new RaftKv().unavailable(World.DOCKER).isEmpty();

    String said = maven(project, "-DexcludedGroups=" + (hasEngine ? "none-such" : "containers"));

    assertTrue(
        said.contains(
            "Tests run: %d, Failures: 0, Errors: 0, Skipped: 0".formatted(hasEngine ? 24 : 23)),
        said);
  }

  @Test
  void names_the_version_that_this_is() throws IOException {
    String pom = Files.readString(EXAMPLE.resolve("pom.xml"));

    assertTrue(
        pom.contains("<minos.version>" + LocalArtifacts.version() + "</minos.version>"), pom);
  }

  private String maven(Path project, String... options) throws IOException, InterruptedException {
    Path log = folder.resolve("maven.log");
    ProcessBuilder builder =
        new ProcessBuilder(
                "mvn",
                "--batch-mode",
                "--settings",
                Files.writeString(folder.resolve("settings.xml"), settings()).toString(),
                "-Dmaven.repo.local=" + folder.resolve("repository"),
                "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                "test")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.command().addAll(List.of(options));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .merge(
            "PATH",
            Path.of(System.getProperty("java.home"), "bin").toString(),
            (path, java) -> java + File.pathSeparator + path);
    Process maven = builder.start();
    boolean ended = maven.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    maven.descendants().forEach(ProcessHandle::destroyForcibly);
    maven.destroyForcibly().waitFor();
    String said = Files.readString(log);
    assertTrue(ended, () -> "does not end: " + said);
    assertEquals(0, maven.exitValue(), said);
    return said;
  }

  /** What this build has fetched is a repository, too; only what it lacks comes from elsewhere. */
  private static String settings() {
    String repository =
        """
        <id>this-build</id><url>%s</url>
        <releases><checksumPolicy>ignore</checksumPolicy></releases>
        """
            .formatted(LocalArtifacts.fetched().toUri());
    return """
    <settings><profiles><profile><id>here</id><activation><activeByDefault>true</activeByDefault></activation>
    <repositories><repository>%s</repository></repositories>
    <pluginRepositories><pluginRepository>%<s</pluginRepository></pluginRepositories>
    </profile></profiles></settings>
    """
        .formatted(repository);
  }

  private static Path copy(Path from, Path to) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.walk(from)) {
      files = found.filter(file -> !file.startsWith(from.resolve("target"))).toList();
    }
    for (Path file : files) {
      Files.copy(file, to.resolve(from.relativize(file).toString()));
    }
    return to;
  }
}
