package minos.gallery.fetch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fetches packages from conda-forge with micromamba, mamba or conda. Ignores the user's channels,
 * which may have different builds.
 */
final class CondaPackages {
  private static final List<RegistryClient> CLIENTS =
      Stream.of("micromamba", "mamba", "conda")
          .map(program ->
              new RegistryClient(
                  program,
                  RegistryClient.FETCHING_PROGRESS_LABEL,
                  "install micromamba, mamba or conda (https://mamba.readthedocs.io)"))
          .toList();

  private CondaPackages() {}

  /** Returns the first of the three programs that is installed, or micromamba if none is. */
  static RegistryClient installedOrDefaultClient(RegistryClientRunner runner) {
    return CLIENTS.stream()
        .filter(client -> runner.unavailableReason(client).isEmpty())
        .findFirst()
        .orElse(CLIENTS.getFirst());
  }

  /**
   * Creates an environment in {@code folder/root/usr}, the same location as for Debian packages,
   * and makes its programs available in {@code folder/.minos/bin}. The folder must not move later,
   * since some files contain its path.
   *
   * @param packages {@code name=version}
   */
  static void fetch(List<String> packages, Path folder, RegistryClientRunner runner)
      throws PackagesUnavailableException, IOException {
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
    packages.forEach(each -> arguments.add(each.replace("=", "==")));
    runner.run(installedOrDefaultClient(runner), folder, arguments);
    UnpackedPrograms.writeWrappers(root, folder);
  }
}
