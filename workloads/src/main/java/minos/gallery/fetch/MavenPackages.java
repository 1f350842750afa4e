package minos.gallery.fetch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Fetches jars with Maven, from the repositories that the user has configured. */
final class MavenPackages {
  static final RegistryClient CLIENT =
      new RegistryClient(
          "mvn",
          RegistryClient.FETCHING_PROGRESS_LABEL,
          "install Maven (Debian: apt-get install maven)");

  private static final String JAR_ONLY_SUFFIX = "@jar";
  private static final String WITHOUT_DEPENDENCIES =
      "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>";

  private MavenPackages() {}

  /** Copies the jars of all artifacts to {@code folder/lib}. */
  static void fetch(List<String> artifacts, Path folder, RegistryClientRunner runner)
      throws PackagesUnavailableException, IOException {
    Path pom = Files.writeString(folder.resolve("pom.xml"), pom(artifacts));
    runner.run(
        CLIENT,
        folder,
        List.of(
            "-B",
            "--strict-checksums",
            "-f",
            pom.toString(),
            "dependency:copy-dependencies",
            "-DincludeScope=runtime",
            "-DoutputDirectory=" + folder.resolve("lib")));
    Files.delete(pom);
  }

  private static String pom(List<String> artifacts) {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>minos</groupId>
      <artifactId>store</artifactId>
      <version>1</version>
      <packaging>pom</packaging>
      <dependencies>
    %s
      </dependencies>
    </project>
    """
        .formatted(
            artifacts.stream().map(MavenPackages::dependency).collect(Collectors.joining("\n")));
  }

  /**
   * Converts {@code group:name:version} to XML. The suffix {@code @jar} excludes its dependencies.
   */
  private static String dependency(String artifact) {
    boolean isJarOnly = artifact.endsWith(JAR_ONLY_SUFFIX);
    String[] parts = artifact.replace(JAR_ONLY_SUFFIX, "").split(":", -1);
    return "    <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>"
        .formatted(parts[0], parts[1], parts[2], isJarOnly ? WITHOUT_DEPENDENCIES : "");
  }
}
