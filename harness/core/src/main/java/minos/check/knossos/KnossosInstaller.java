package minos.check.knossos;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.local.CommandResult;
import minos.local.Folders;
import minos.local.LocalProgram;

/**
 * Uses Maven to install Knossos and its dependencies into a user's folder, since Minos does not
 * include them.
 *
 * @param folder holds these libraries and nothing else
 */
public record KnossosInstaller(Path folder) {
  /** Where Knossos is published. */
  public static final String CLOJARS = "https://repo.clojars.org";

  private static final long FETCH_TIMEOUT_MINUTES = 5;
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  /** Creates an installer for a folder in the user's cache. */
  public static KnossosInstaller inCache(Map<String, String> environment) {
    return new KnossosInstaller(Folders.userCache(environment).resolve("knossos"));
  }

  /** The class path of Knossos; empty if it was not fetched. */
  public Optional<String> classPath() {
    return Files.isDirectory(folder)
        ? Optional.of(folder + File.separator + "*")
        : Optional.empty();
  }

  /**
   * Fetches Knossos, and replaces the contents of the folder.
   *
   * @param repository {@link #CLOJARS} or a mirror of it
   * @param properties additional Maven properties
   * @throws KnossosMissingException with the reason in one line
   */
  public void fetch(String repository, String... properties) throws KnossosMissingException {
    try {
      Files.createDirectories(folder.getParent());
      Path workFolder = Files.createTempDirectory(folder.getParent(), "fetching-");
      try {
        runMaven(workFolder, repository, List.of(properties));
        Folders.delete(folder);
        Files.move(workFolder.resolve("jars"), folder);
      } finally {
        Folders.delete(workFolder);
      }
    } catch (IOException e) {
      throw new KnossosMissingException(
          "Knossos cannot be stored in " + folder + ": " + e.getMessage());
    }
  }

  private static void runMaven(Path workFolder, String repository, List<String> properties)
      throws KnossosMissingException, IOException {
    Path pom = workFolder.resolve("pom.xml");
    try (InputStream pomResource =
        Objects.requireNonNull(KnossosInstaller.class.getResourceAsStream("pom.xml"))) {
      Files.copy(pomResource, pom);
    }
    Path log = workFolder.resolve("log");
    List<String> command =
        new ArrayList<>(
            List.of(
                "mvn",
                "-B",
                "-ntp",
                "-f",
                pom.toString(),
                "dependency:copy-dependencies",
                "-DoutputDirectory=" + workFolder.resolve("jars"),
                "-Dknossos.repository=" + repository,
                "-Dmaven.wagon.http.connectionTimeout=" + CONNECT_TIMEOUT_MILLIS,
                "-Daether.connector.connectTimeout=" + CONNECT_TIMEOUT_MILLIS));
    properties.forEach(property -> command.add("-D" + property));
    CommandResult maven =
        LocalProgram.of(command).runWithLog(Duration.ofMinutes(FETCH_TIMEOUT_MINUTES), log);
    if (maven.isProgramMissing()) {
      throw new KnossosMissingException("Knossos is fetched with Maven, which is not installed");
    }
    if (maven.exitCode() == CommandResult.TIMED_OUT) {
      throw new KnossosMissingException(
          "Knossos was not fetched from %s within %d minutes"
              .formatted(repository, FETCH_TIMEOUT_MINUTES));
    }
    if (!maven.succeeded()) {
      throw new KnossosMissingException(
          "Knossos cannot be fetched from "
              + repository
              + firstError(log).map(": "::concat).orElse(""));
    }
  }

  private static Optional<String> firstError(Path log) throws IOException {
    String prefix = "[ERROR] ";
    try (Stream<String> lines = Files.lines(log)) {
      return lines
          .filter(line -> line.startsWith(prefix))
          .findFirst()
          .map(line -> line.substring(prefix.length()));
    }
  }
}
