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
 * Installs Knossos, which Minos does not include, and the libraries that it needs into a folder of
 * the user, with Maven.
 *
 * @param folder that the libraries are in, and nothing else
 */
public record KnossosInstaller(Path folder) {
  /** Where Knossos is published. */
  public static final String CLOJARS = "https://repo.clojars.org";

  private static final long LIMIT_MINUTES = 5;
  private static final int CONNECT_MILLIS = 5_000;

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
   * Fetches Knossos, and replaces what the folder had.
   *
   * @param repository {@link #CLOJARS} or a mirror of it
   * @param properties of Maven, beyond the usual ones
   * @throws KnossosMissingException with one line that says why
   */
  public void fetch(String repository, String... properties) throws KnossosMissingException {
    try {
      Files.createDirectories(folder.getParent());
      Path work = Files.createTempDirectory(folder.getParent(), "fetching-");
      try {
        runMaven(work, repository, List.of(properties));
        Folders.delete(folder);
        Files.move(work.resolve("jars"), folder);
      } finally {
        Folders.delete(work);
      }
    } catch (IOException e) {
      throw new KnossosMissingException(
          "Knossos cannot be stored in " + folder + ": " + e.getMessage());
    }
  }

  private static void runMaven(Path work, String repository, List<String> properties)
      throws KnossosMissingException, IOException {
    Path pom = work.resolve("pom.xml");
    try (InputStream text =
        Objects.requireNonNull(KnossosInstaller.class.getResourceAsStream("pom.xml"))) {
      Files.copy(text, pom);
    }
    Path log = work.resolve("log");
    List<String> words =
        new ArrayList<>(
            List.of(
                "mvn",
                "-B",
                "-ntp",
                "-f",
                pom.toString(),
                "dependency:copy-dependencies",
                "-DoutputDirectory=" + work.resolve("jars"),
                "-Dknossos.repository=" + repository,
                "-Dmaven.wagon.http.connectionTimeout=" + CONNECT_MILLIS,
                "-Daether.connector.connectTimeout=" + CONNECT_MILLIS));
    properties.forEach(property -> words.add("-D" + property));
    CommandResult maven = LocalProgram.of(words).runInto(Duration.ofMinutes(LIMIT_MINUTES), log);
    if (maven.lacksProgram()) {
      throw new KnossosMissingException("Knossos is fetched with Maven, which is not installed");
    }
    if (maven.exit() == CommandResult.TIMED_OUT) {
      throw new KnossosMissingException(
          "Knossos was not fetched from %s within %d minutes".formatted(repository, LIMIT_MINUTES));
    }
    if (!maven.succeeded()) {
      throw new KnossosMissingException(
          "Knossos cannot be fetched from "
              + repository
              + firstError(log).map(": "::concat).orElse(""));
    }
  }

  private static Optional<String> firstError(Path log) throws IOException {
    String mark = "[ERROR] ";
    try (Stream<String> lines = Files.lines(log)) {
      return lines
          .filter(line -> line.startsWith(mark))
          .findFirst()
          .map(line -> line.substring(mark.length()));
    }
  }
}
