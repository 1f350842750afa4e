package minos.gallery.fetch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fetches the packages of a store, from the registries that the user has configured. */
record PackageFetcher(StorePackages packages, RegistryClientRunner runner) {

  private static final String JAR_ONLY_SUFFIX = "@jar";
  private static final String WITHOUT_DEPENDENCIES =
      "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>";

  /** Why the packages cannot be fetched on this machine; empty if they can. */
  Optional<String> unavailableReason() {
    return whyMissing(packages.debian(), RegistryClient.APT_GET)
        .or(() -> whyMissing(packages.maven(), RegistryClient.MAVEN))
        .or(() -> whyMissing(packages.maven(), RegistryClient.JAVAC))
        .or(() -> whyMissing(packages.npm(), RegistryClient.NPM))
        .or(() -> whyMissing(packages.conda(), condaClient()));
  }

  private Optional<String> whyMissing(List<String> wanted, RegistryClient client) {
    return wanted.isEmpty() ? Optional.empty() : runner.unavailableReason(client);
  }

  /**
   * Fetches all packages: jars to {@code folder/lib}, npm's packages to {@code
   * folder/node_modules}, and programs to {@code folder/root}.
   *
   * @param aptFolders holds the package lists of each Debian release
   */
  void fetchInto(Path folder, Path aptFolders) throws IOException, PackagesUnavailableException {
    if (!packages.debian().isEmpty()) {
      new DebianPackages(aptFolders.resolve(packages.release()), packages.release(), runner)
          .fetch(packages.debian(), packages.version(), folder);
    }
    if (!packages.maven().isEmpty()) {
      fetchJars(folder);
    }
    if (!packages.npm().isEmpty()) {
      List<String> arguments =
          new ArrayList<>(List.of("install", "--no-audit", "--no-fund", "--prefix", "."));
      arguments.addAll(packages.npm());
      runner.run(RegistryClient.NPM, folder, arguments);
    }
    if (!packages.conda().isEmpty()) {
      fetchFromCondaForge(folder);
    }
  }

  private void fetchJars(Path folder) throws PackagesUnavailableException, IOException {
    Path pom = Files.writeString(folder.resolve("pom.xml"), pom(packages.maven()));
    runner.run(
        RegistryClient.MAVEN,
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
            artifacts.stream().map(PackageFetcher::dependency).collect(Collectors.joining("\n")));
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

  /** The first of the three programs that is installed, or micromamba if none is. */
  private RegistryClient condaClient() {
    return Stream.of(RegistryClient.MICROMAMBA, RegistryClient.MAMBA, RegistryClient.CONDA)
        .filter(client -> runner.unavailableReason(client).isEmpty())
        .findFirst()
        .orElse(RegistryClient.MICROMAMBA);
  }

  /**
   * Creates an environment in {@code folder/root/usr}, the same location as for Debian packages,
   * and makes its programs available in {@code folder/.minos/bin}. Ignores the user's channels,
   * which may have different builds. The folder must not move later, since some files contain its
   * path.
   */
  private void fetchFromCondaForge(Path folder) throws PackagesUnavailableException, IOException {
    Path root = folder.resolve("root");
    Files.createDirectories(root.resolve("lib")); // the stores' Dockerfiles expect lib
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "create",
                "--yes",
                "--no-pin",
                "--override-channels",
                "--channel=conda-forge",
                "--prefix=" + root.resolve("usr")));
    // With a single =, 8.0 would also match 8.0.23.
    packages.conda().forEach(each -> arguments.add(each.replace("=", "==")));
    runner.run(condaClient(), folder, arguments);
    UnpackedPrograms.writeWrappers(root, folder);
  }
}
