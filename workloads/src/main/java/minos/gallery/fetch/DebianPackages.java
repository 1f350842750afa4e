package minos.gallery.fetch;

import static minos.gallery.fetch.RegistryClient.APT_GET;
import static minos.gallery.fetch.RegistryClient.DPKG_DEB;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.local.DebianMirror;
import minos.local.Folders;

/**
 * Downloads and unpacks packages from any Debian release, without installing them. Runs apt with
 * private state folders, so it needs no root and ignores installed packages.
 *
 * @param aptFolder the folder for the release's package lists
 */
record DebianPackages(Path aptFolder, String release, RegistryClientRunner runner) {

  /** What apt prints for a package that it would install: {@code Inst redis (5:7.0.15-1 ...)}. */
  private static final Pattern INSTALL_LINE = Pattern.compile("Inst (\\S+) \\((\\S+) .*");

  private static final Path KEYRING = Path.of("/usr/share/keyrings/debian-archive-keyring.gpg");

  private static final String NO_LOCK = "Debug::NoLocking=true";

  /**
   * Unpacks the packages and their dependencies below {@code folder/root}, and makes their programs
   * available in {@code folder/.minos/bin}.
   *
   * @param version the required version of the first package, without Debian's revision
   */
  void fetch(List<String> packages, String version, Path folder)
      throws PackagesUnavailableException, IOException {
    Path archives = Files.createDirectory(folder.resolve("archives"));
    // All stores of a release share apt's lists.
    CacheLock.withLock(aptFolder, () -> download(packages, version, archives));
    Path root = folder.resolve("root");
    // The stores' Dockerfiles copy lib and usr, but newer packages do not create lib.
    Files.createDirectories(root.resolve("lib"));
    Files.createDirectories(root.resolve("usr"));
    for (Path file : Folders.children(archives)) {
      runner.run(DPKG_DEB, folder, List.of("-x", file.toString(), root.toString()));
    }
    Folders.delete(archives);
    UnpackedPrograms.writeWrappers(root, folder);
  }

  private void download(List<String> packages, String version, Path archives)
      throws PackagesUnavailableException, IOException {
    Files.createDirectories(aptFolder.resolve("lists/partial"));
    Files.createDirectories(aptFolder.resolve("cache/archives/partial"));
    // Declares the base packages installed, so that apt does not download them.
    Files.writeString(aptFolder.resolve("status"), DebianBasePackages.dpkgStatus());
    Files.writeString(aptFolder.resolve("sources.list"), aptSource());
    runApt(aptFolder, "update");
    // A simulated install resolves the dependencies and their versions.
    List<String> downloadArgs = new ArrayList<>();
    List<String> simulateArgs = new ArrayList<>(List.of("--simulate", "install"));
    simulateArgs.addAll(packages);
    for (String line : runApt(aptFolder, simulateArgs.toArray(String[]::new))) {
      Matcher installLine = INSTALL_LINE.matcher(line);
      if (installLine.matches()) {
        String name = installLine.group(1);
        String offeredVersion = installLine.group(2);
        if (name.equals(packages.getFirst())) {
          requireVersion(name, offeredVersion, version);
        }
        downloadArgs.add(name + "=" + offeredVersion);
      }
    }
    downloadArgs.addFirst("download");
    List<String> unused = runApt(archives, downloadArgs.toArray(String[]::new));
  }

  /** Returns the apt source of the release, on the Debian mirror that this machine already uses. */
  private String aptSource() throws PackagesUnavailableException {
    Optional<String> mirror =
        DebianMirror.find(
            runner.run(APT_GET, aptFolder, List.of("-o", NO_LOCK, "--print-uris", "update")),
            origins());
    if (mirror.isEmpty()) {
      throw new PackagesUnavailableException(
          "apt has no mirror of Debian among its sources; this store needs one");
    }
    String signedBy = Files.exists(KEYRING) ? "[signed-by=" + KEYRING + "] " : "";
    return "deb %s%s %s main\n".formatted(signedBy, mirror.get(), release);
  }

  /**
   * The origins of this machine's apt sources. Covers only sources with downloaded package lists.
   */
  private List<String> origins() {
    try {
      return runner.run(
          APT_GET,
          aptFolder,
          List.of("-o", NO_LOCK, "indextargets", "--format", DebianMirror.ORIGIN_FORMAT));
    } catch (PackagesUnavailableException e) {
      return List.of(); // The machine's lists may be damaged; the fetch does not need them.
    }
  }

  private List<String> runApt(Path workingFolder, String... arguments)
      throws PackagesUnavailableException {
    List<String> aptArguments = new ArrayList<>();
    for (String option :
        List.of(
            "Dir::Etc::sourcelist=" + aptFolder.resolve("sources.list"),
            "Dir::Etc::sourceparts=/dev/null",
            "Dir::State::lists=" + aptFolder.resolve("lists"),
            "Dir::State::status=" + aptFolder.resolve("status"),
            "Dir::Cache=" + aptFolder.resolve("cache"),
            "APT::Install-Recommends=false",
            "APT::Sandbox::User=",
            "Acquire::Languages=none",
            "Acquire::Retries=3",
            "APT::Update::Error-Mode=any", // fail on network errors instead of warning
            NO_LOCK)) {
      aptArguments.addAll(List.of("-o", option));
    }
    aptArguments.addAll(List.of(arguments));
    return runner.run(APT_GET, workingFolder, aptArguments);
  }

  /**
   * Checks that Debian still ships the required version. A package update may have fixed the bug.
   */
  private void requireVersion(String name, String actual, String wanted)
      throws PackagesUnavailableException {
    String upstream = actual.replaceFirst("^\\d+:", ""); // drops the epoch, such as "5:"
    // For example, 7.0.1 matches 7.0.1-2, but not 7.0.15.
    if (!upstream.matches(Pattern.quote(wanted) + "([^0-9].*)?")) {
      throw new PackagesUnavailableException(
          "Debian %s has version %s of %s, not %s any more"
              .formatted(release, upstream, name, wanted));
    }
  }
}
