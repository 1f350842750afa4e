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
 * The cache of fetched stores. Each version has a folder with its packages and a copy of its
 * description and related files from Minos's gallery of stores.
 *
 * @param root a folder in the user's cache folder
 * @param searchPath the folders to search for registry clients (mvn, npm and so on), as in the
 *     variable PATH
 */
public record StoreCache(Path root, String searchPath) {

  /**
   * The checksums of a version's fetched files. Written last, so it also marks the fetch as
   * complete.
   */
  private static final String CHECKSUM_FILE = "sha256sums";

  private static final String LIB_FOLDER = "lib";
  private static final String JAVA_SUFFIX = ".java";

  /** The gallery folder with the sources that all Java servers share. */
  private static final String SHARED_SOURCES = "java";

  /** The cache of this user, located as the XDG specification defines. */
  public static StoreCache ofUser(Map<String, String> environment) {
    return new StoreCache(
        Folders.userCache(environment).toAbsolutePath().resolve("stores"),
        environment.getOrDefault("PATH", ""));
  }

  /** Why the packages cannot be fetched on this machine; empty if they are fetchable or cached. */
  public Optional<String> unavailableReason(String store, StorePackages packages) {
    if (Files.exists(folder(store, packages).resolve(CHECKSUM_FILE))) {
      return Optional.empty();
    }
    RegistryClientRunner runner = new RegistryClientRunner(searchPath, StartProgress.NONE);
    return new PackageFetcher(packages, runner).unavailableReason();
  }

  /**
   * Returns the folder of a version, and first fetches its packages if they are not cached.
   *
   * @param galleryFolder the folder with the store's description and related files
   * @throws PackagesUnavailableException if the packages cannot be fetched, or were changed since
   */
  public Path ensureFetched(
      String store, StorePackages packages, Path galleryFolder, StartProgress progress)
      throws PackagesUnavailableException {
    return ensureFetched(
        store, packages, galleryFolder, /* minosClassPath= */ Optional.empty(), progress);
  }

  /**
   * Like the other overload, but also supports adapters that compile against Minos.
   *
   * @param minosClassPath the Minos classes that the adapter needs; empty for a standalone server
   */
  public Path ensureFetched(
      String store,
      StorePackages packages,
      Path galleryFolder,
      Optional<String> minosClassPath,
      StartProgress progress)
      throws PackagesUnavailableException {
    Path folder = folder(store, packages);
    RegistryClientRunner runner = new RegistryClientRunner(searchPath, progress);
    try {
      CacheLock.withLock(
          folder, () -> prepare(folder, packages, galleryFolder, minosClassPath, runner));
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
      RegistryClientRunner runner)
      throws IOException, PackagesUnavailableException {
    if (Files.exists(folder.resolve(CHECKSUM_FILE))) {
      requireUnchanged(folder);
    } else {
      fetch(packages, folder, runner);
    }
    copy(galleryFolder, folder);
    if (!javaSources(folder).isEmpty()) {
      boolean isStandaloneServer = minosClassPath.isEmpty();
      if (isStandaloneServer) {
        copy(galleryFolder.resolveSibling(SHARED_SOURCES), folder);
      }
      compile(folder, minosClassPath, runner);
    }
  }

  /**
   * Returns the folder of a version. Its name includes a hash of the package list, so a changed
   * list gets a new folder.
   */
  private Path folder(String store, StorePackages packages) {
    return root.resolve(store)
        .resolve(
            "%s-%06x".formatted(packages.version(), packages.toString().hashCode() & 0xffffff));
  }

  private static void requireUnchanged(Path folder)
      throws IOException, PackagesUnavailableException {
    Optional<String> changed =
        FileChecksums.firstChangedFile(folder, Files.readString(folder.resolve(CHECKSUM_FILE)));
    if (changed.isPresent()) {
      throw new PackagesUnavailableException(
          "%s is not as it was fetched (wrong checksum); delete %s to fetch it again"
              .formatted(folder.resolve(changed.get()), folder));
    }
  }

  /** Fetches packages. The checksum file, written last, marks the folder as complete. */
  private void fetch(StorePackages packages, Path folder, RegistryClientRunner runner)
      throws IOException, PackagesUnavailableException {
    Folders.delete(folder);
    Files.createDirectory(folder);
    try {
      new PackageFetcher(packages, runner).fetchInto(folder, root.resolveSibling("apt"));
    } catch (IOException | PackagesUnavailableException e) {
      Folders.delete(folder);
      throw e;
    }
    Path temporaryChecksumFile = folder.resolveSibling(folder.getFileName() + "." + CHECKSUM_FILE);
    Files.writeString(temporaryChecksumFile, FileChecksums.compute(folder));
    Files.move(
        temporaryChecksumFile, folder.resolve(CHECKSUM_FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  private static void copy(Path galleryFolder, Path folder) throws IOException {
    for (Path file : Folders.files(galleryFolder)) {
      Path target = folder.resolve(galleryFolder.relativize(file).toString());
      boolean isUpToDate = Files.exists(target) && Files.mismatch(file, target) < 0;
      if (isUpToDate) {
        continue;
      }
      Files.createDirectories(target.getParent());
      // Replace the file by a rename, since a server may be reading the old one.
      Path temporaryFile = Files.createTempFile(target.getParent(), ".copy", "");
      Files.copy(file, temporaryFile, StandardCopyOption.REPLACE_EXISTING);
      Files.move(temporaryFile, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Compiles the servers that the gallery provides to wrap Java libraries. */
  private static void compile(
      Path folder, Optional<String> minosClassPath, RegistryClientRunner runner)
      throws IOException, PackagesUnavailableException {
    List<String> sources =
        javaSources(folder).stream().filter(name -> !isCompiled(folder, name)).toList();
    if (sources.isEmpty()) {
      return;
    }
    // Code that compiles against Minos needs the Java release that Minos is built for.
    String javaRelease = minosClassPath.isPresent() ? "25" : "17";
    String classPath = "lib:lib/*" + minosClassPath.map(it -> ":" + it).orElse("");
    // Set -sourcepath, or javac would recompile sources that it finds in the jars.
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-nowarn",
                "-sourcepath",
                ".",
                "--release",
                javaRelease,
                "-cp",
                classPath,
                "-d",
                LIB_FOLDER));
    arguments.addAll(sources);
    runner.run(RegistryClient.JAVAC, folder, arguments);
  }

  private static List<String> javaSources(Path folder) throws IOException {
    return Folders.children(folder).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(JAVA_SUFFIX))
        .toList();
  }

  private static boolean isCompiled(Path folder, String source) {
    Path compiled = folder.resolve(LIB_FOLDER).resolve(source.replace(JAVA_SUFFIX, ".class"));
    return compiled.toFile().lastModified() > folder.resolve(source).toFile().lastModified();
  }
}
