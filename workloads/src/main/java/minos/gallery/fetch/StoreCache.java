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
 * @param root a folder in the user's cache folder
 * @param path the folders to search for registry clients, as in the variable PATH
 */
public record StoreCache(Path root, String path) {
  private static final RegistryClient COMPILER =
      new RegistryClient(
          "javac",
          "compiling its server",
          "install a JDK 17 or later (Debian: apt-get install default-jdk)");

  /**
   * The file with the checksums of the fetched files; it is written after them, into the same
   * folder.
   */
  private static final String CHECKSUMS = "sha256sums";

  private static final String LIBRARIES = "lib";
  private static final String JAVA = ".java";

  /** The folder, next to the stores' folders, with the sources that all Java servers share. */
  private static final String SHARED_SOURCES = "java";

  /** The cache of this user, located as the XDG specification defines. */
  public static StoreCache ofUser(Map<String, String> environment) {
    return new StoreCache(
        Folders.userCache(environment).toAbsolutePath().resolve("stores"),
        environment.getOrDefault("PATH", ""));
  }

  /** Why the packages cannot be fetched on this machine; empty if they can, or already were. */
  public Optional<String> unavailableReason(String store, StorePackages packages) {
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
    return clients.stream()
        .flatMap(client -> runner.unavailableReason(client).stream())
        .findFirst();
  }

  /**
   * Returns the folder of a version, and first fetches its packages if they are not cached.
   *
   * @param galleryFolder the folder with the store's description and related files
   * @throws PackagesUnavailableException if the packages cannot be fetched, or were changed since
   */
  public Path provide(
      String store, StorePackages packages, Path galleryFolder, StartProgress progress)
      throws PackagesUnavailableException {
    return provide(store, packages, galleryFolder, Optional.empty(), progress);
  }

  /**
   * Returns the folder of a version, also for a store whose sources run inside Minos.
   *
   * @param minosClassPath the class path with the Minos classes that such sources use
   */
  public Path provide(
      String store,
      StorePackages packages,
      Path galleryFolder,
      Optional<String> minosClassPath,
      StartProgress progress)
      throws PackagesUnavailableException {
    Path folder = folder(store, packages);
    RegistryClientRunner clients = new RegistryClientRunner(path, progress);
    try {
      CacheLock.withLock(
          folder, () -> prepare(folder, packages, galleryFolder, minosClassPath, clients));
      return folder;
    } catch (IOException e) {
      throw new PackagesUnavailableException(
          "cannot store packages in " + folder + ": " + e.getMessage());
    }
  }

  private void prepare(
      Path folder,
      StorePackages packages,
      Path galleryFolder,
      Optional<String> minosClassPath,
      RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    if (Files.exists(folder.resolve(CHECKSUMS))) {
      requireUnchanged(folder);
    } else {
      fetch(packages, folder, clients);
    }
    copy(galleryFolder, folder);
    if (!sources(folder).isEmpty()) {
      if (minosClassPath.isEmpty()) {
        copy(galleryFolder.resolveSibling(SHARED_SOURCES), folder);
      }
      compile(folder, minosClassPath, clients);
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
        FileChecksums.parse(Files.readString(folder.resolve(CHECKSUMS))).firstChangedFile(folder);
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

  private static void copy(Path galleryFolder, Path folder) throws IOException {
    for (Path file : Folders.files(galleryFolder)) {
      Path target = folder.resolve(galleryFolder.relativize(file).toString());
      if (Files.exists(target) && Files.mismatch(file, target) < 0) {
        continue;
      }
      Files.createDirectories(target.getParent());
      // A server may be reading the old file.
      Path temporaryFile = Files.createTempFile(target.getParent(), ".copy", "");
      Files.copy(file, temporaryFile, StandardCopyOption.REPLACE_EXISTING);
      Files.move(temporaryFile, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Compiles the gallery's own servers for stores that are Java libraries. */
  private static void compile(
      Path folder, Optional<String> minosClassPath, RegistryClientRunner clients)
      throws IOException, PackagesUnavailableException {
    List<String> sources =
        sources(folder).stream().filter(name -> !isCompiled(folder, name)).toList();
    if (sources.isEmpty()) {
      return;
    }
    String release = minosClassPath.isPresent() ? "21" : "17";
    String classPath = "lib:lib/*" + minosClassPath.map(it -> ":" + it).orElse("");
    // Some jars have sources, which javac would compile in place of their classes.
    List<String> arguments =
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
    arguments.addAll(sources);
    clients.run(COMPILER, folder, arguments);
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
