package minos.gallery.fetch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Fetches packages with npm, from the registry that the user has configured. */
final class NpmPackages {
  static final RegistryClient CLIENT =
      new RegistryClient(
          "npm",
          RegistryClient.FETCHING_PROGRESS_LABEL,
          "install Node.js (Debian: apt-get install npm)");

  private NpmPackages() {}

  /** Installs the packages and their dependencies in {@code folder/node_modules}. */
  static void fetch(List<String> packages, Path folder, RegistryClientRunner runner)
      throws PackagesUnavailableException {
    List<String> arguments =
        new ArrayList<>(List.of("install", "--no-audit", "--no-fund", "--prefix", "."));
    arguments.addAll(packages);
    runner.run(CLIENT, folder, arguments);
  }
}
