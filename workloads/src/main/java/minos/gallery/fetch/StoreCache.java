package minos.gallery.fetch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.StartProgress;
import minos.local.Folders;

/**
 * The stores that were fetched, each version in a folder of its own: its packages, and the files of
 * the gallery that describe it.
 *
 * @param root in the user's cache folder
 * @param path folders with the clients of registries, as in the variable PATH
 */
public record StoreCache(Path root, String path) {
  private static final RegistryClient COMPILER =
      new RegistryClient(
          "javac",
          "compiling its server",
          "install a JDK 17 or later (Debian: apt-get install default-jdk)");

  /** Beside the fetched files: their checksums, after the packages that they belong to. */
  private static final String CHECKSUMS = "sha256sums";

  private static final String LIBRARIES = "lib";
  private static final String JAVA = ".java";

  /** The folder beside those of the stores with sources that all servers in Java use. */
  private static final String SHARED_SOURCES = "java";

  /** The cache of this user, as the XDG specification has it. */
  public static StoreCache ofUser(Map<String, String> environment) {
    return new StoreCache(
        Folders.userCache(environment).toAbsolutePath().resolve("stores"),
        environment.getOrDefault("PATH", ""));
  }

  /** Why the packages cannot be fetched on this machine; empty if they can, or already were. */
  public Optional<String> unavailable(String store, StorePackages packages) {
    if (Files.exists(folder(store, packages).resolve(CHECKSUMS))) {
      return Optional.empty();
    }
    List<RegistryClient> clients = new ArrayList<>();
    if (!packages.debian().isEmpty()) {
      clients.add(DebianPackages.CLIENT);
    }
    if (!packages.maven().isEmpty()) {
      clients.addAll(List.of(MavenPackages.CLIENT, COMPILER));
    }
    if (!packages.npm().isEmpty()) {
      clients.add(NpmPackages.CLIENT);
    }
    RegistryClientRunner runner = new RegistryClientRunner(path, StartProgress.NONE);
    if (!packages.conda().isEmpty()) {
      clients.add(CondaPackages.client(runner));
    }
    return clients.stream().flatMap(client -> runner.unavailable(client).stream()).findFirst();
  }

  /**
   * Returns the folder of a version, after fetching its packages if it has none.
   *
   * @param files folder with the store's description and what belongs to it
   * @throws PackagesUnavailableException if they cannot be fetched, or were changed since
   */
  public Path provide(String store, StorePackages packages, Path files, StartProgress progress)
      throws PackagesUnavailableException {
    return provide(store, packages, files, Optional.empty(), progress);
  }

  /**
   * The same for a store whose sources run inside Minos.
   *
   * @param minos the class path with the classes that they use
   */
  public Path provide(
      String store,
      StorePackages packages,
      Path files,
      Optional<String> minos,
      StartProgress progress)
      throws PackagesUnavailableException {
    Path folder = folder(store, packages);
    RegistryClientRunner clients = new RegistryClientRunner(path, progress);
    try {
      CacheLock.holding(folder, () -> prepare(folder, packages, files, minos, clients));
      return folder;
    } catch (IOException e) {
      throw new PackagesUnavailableException(
          "cannot store packages in " + folder + ": " + e.getMessage());
    }
  }

  private void prepare(
      Path folder,
      StorePackages packages,
      Path files,
      Optional<String> minos,
      RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    if (Files.exists(folder.resolve(CHECKSUMS))) {
      requireUnchanged(folder);
    } else {
      fetch(packages, folder, clients);
    }
    copy(files, folder);
    if (!sources(folder).isEmpty()) {
      if (minos.isEmpty()) {
        copy(files.resolveSibling(SHARED_SOURCES), folder);
      }
      compile(folder, minos, clients);
    }
  }

  /**
   * Returns the folder of a version; its name depends on the packages, so that a Minos that needs
   * other packages uses another folder.
   */
  private Path folder(String store, StorePackages packages) {
    return root.resolve(store)
        .resolve(
            "%s-%06x".formatted(packages.version(), packages.toString().hashCode() & 0xffffff));
  }

  private static void requireUnchanged(Path folder)
      throws IOException, PackagesUnavailableException {
    Optional<String> changed =
        FileChecksums.parse(Files.readString(folder.resolve(CHECKSUMS))).changed(folder);
    if (changed.isPresent()) {
      throw new PackagesUnavailableException(
          "%s is not as it was fetched (wrong checksum); delete %s to fetch it again"
              .formatted(folder.resolve(changed.get()), folder));
    }
  }

  /** Fetches packages. The folder is complete, and will be used, once it has its checksums. */
  private void fetch(StorePackages packages, Path folder, RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    Folders.delete(folder);
    Files.createDirectory(folder);
    try {
      fetchInto(folder, packages, clients);
    } catch (IOException | PackagesUnavailableException e) {
      Folders.delete(folder);
      throw e;
    }
    Path sums = folder.resolveSibling(folder.getFileName() + "." + CHECKSUMS);
    Files.writeString(sums, FileChecksums.of(folder).text());
    Files.move(sums, folder.resolve(CHECKSUMS), StandardCopyOption.ATOMIC_MOVE);
  }

  private void fetchInto(Path folder, StorePackages packages, RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    if (!packages.debian().isEmpty()) {
      Path lists = root.resolveSibling("apt").resolve(packages.release());
      new DebianPackages(lists, packages.release(), clients)
          .fetch(packages.debian(), packages.version(), folder);
    }
    if (!packages.maven().isEmpty()) {
      MavenPackages.fetch(packages.maven(), folder, clients);
    }
    if (!packages.npm().isEmpty()) {
      NpmPackages.fetch(packages.npm(), folder, clients);
    }
    if (!packages.conda().isEmpty()) {
      CondaPackages.fetch(packages.conda(), folder, clients);
    }
  }

  private static void copy(Path files, Path folder) throws IOException {
    for (Path file : Folders.files(files)) {
      Path target = folder.resolve(files.relativize(file).toString());
      if (Files.exists(target) && Files.mismatch(file, target) < 0) {
        continue;
      }
      Files.createDirectories(target.getParent());
      // A server may be reading the old file.
      Path written = Files.createTempFile(target.getParent(), ".copy", "");
      Files.copy(file, written, StandardCopyOption.REPLACE_EXISTING);
      Files.move(written, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Compiles servers that the gallery has for stores that are Java libraries. */
  private static void compile(Path folder, Optional<String> minos, RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    List<String> sources =
        sources(folder).stream().filter(name -> !isCompiled(folder, name)).toList();
    if (sources.isEmpty()) {
      return;
    }
    String release = minos.isPresent() ? "21" : "17";
    String classPath = "lib:lib/*" + minos.map(it -> ":" + it).orElse("");
    // Some jars have sources, which javac would compile in place of their classes.
    List<String> words =
        new ArrayList<>(
            List.of(
                "-nowarn",
                "-sourcepath",
                ".",
                "--release",
                release,
                "-cp",
                classPath,
                "-d",
                LIBRARIES));
    words.addAll(sources);
    clients.run(COMPILER, folder, words);
  }

  private static List<String> sources(Path folder) throws IOException {
    return Folders.children(folder).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(JAVA))
        .toList();
  }

  private static boolean isCompiled(Path folder, String source) {
    Path compiled = folder.resolve(LIBRARIES).resolve(source.replace(JAVA, ".class"));
    return compiled.toFile().lastModified() > folder.resolve(source).toFile().lastModified();
  }
}
