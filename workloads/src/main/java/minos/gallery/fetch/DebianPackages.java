package minos.gallery.fetch;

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
 * Fetches packages of any Debian release with apt, and unpacks them in a folder. Nothing is
 * installed: apt gets folders of its own, so that it needs no root and does not know what this
 * machine has.
 *
 * @param apt folder for the lists of packages of the release
 */
record DebianPackages(Path apt, String release, RegistryClientRunner clients) {
  static final RegistryClient CLIENT =
      new RegistryClient(
          "apt-get",
          RegistryClient.FETCHING,
          "this store needs a machine with Debian, or a container with it");
  private static final RegistryClient UNPACKER =
      new RegistryClient(
          "dpkg-deb",
          "unpacking the store",
          "this store needs a machine with Debian, or a container with it");

  /** What apt prints for a package that it would install. */
  private static final Pattern CHOSEN = Pattern.compile("Inst (\\S+) \\((\\S+) .*");

  private static final Path KEYRING = Path.of("/usr/share/keyrings/debian-archive-keyring.gpg");

  private static final String NO_LOCK = "Debug::NoLocking=true";

  /**
   * Unpacks the packages and what they need below {@code folder/root}, and makes their programs
   * available in {@code folder/.minos/bin}.
   *
   * @param version that the first package must have, without Debian's revision
   */
  void fetch(List<String> packages, String version, Path folder)
      throws PackagesUnavailableException, IOException {
    Path archives = Files.createDirectory(folder.resolve("archives"));
    // All stores of a release share apt's lists.
    CacheLock.holding(apt, () -> download(packages, version, archives));
    Path root = folder.resolve("root");
    // Dockerfiles copy both, and newer packages have nothing in the first.
    Files.createDirectories(root.resolve("lib"));
    Files.createDirectories(root.resolve("usr"));
    for (Path file : Folders.children(archives)) {
      clients.run(UNPACKER, folder, List.of("-x", file.toString(), root.toString()));
    }
    Folders.delete(archives);
    UnpackedPrograms.link(root, folder);
  }

  private void download(List<String> packages, String version, Path archives)
      throws PackagesUnavailableException, IOException {
    Files.createDirectories(apt.resolve("lists/partial"));
    Files.createDirectories(apt.resolve("cache/archives/partial"));
    Files.writeString(apt.resolve("status"), DebianBasePackages.status());
    Files.writeString(apt.resolve("sources.list"), source());
    apt(apt, "update");
    List<String> chosen = new ArrayList<>();
    List<String> arguments = new ArrayList<>(List.of("--simulate", "install"));
    arguments.addAll(packages);
    for (String line : apt(apt, arguments.toArray(String[]::new))) {
      Matcher one = CHOSEN.matcher(line);
      if (one.matches()) {
        if (one.group(1).equals(packages.getFirst())) {
          requireVersion(one.group(1), one.group(2), version);
        }
        chosen.add(one.group(1) + "=" + one.group(2));
      }
    }
    chosen.addFirst("download");
    List<String> unusedToo = apt(archives, chosen.toArray(String[]::new));
  }

  /** Returns the apt source of the release, on the Debian mirror that this machine already uses. */
  private String source() throws PackagesUnavailableException {
    Optional<String> mirror =
        DebianMirror.among(
            clients.run(CLIENT, apt, List.of("-o", NO_LOCK, "--print-uris", "update")), origins());
    if (mirror.isEmpty()) {
      throw new PackagesUnavailableException(
          "apt has no mirror of Debian among its sources; this store needs one");
    }
    String keys = Files.exists(KEYRING) ? "[signed-by=" + KEYRING + "] " : "";
    return "deb %s%s %s main\n".formatted(keys, mirror.get(), release);
  }

  /** The origins of this machine's sources, as far as apt has their lists. */
  private List<String> origins() {
    try {
      return clients.run(
          CLIENT,
          apt,
          List.of("-o", NO_LOCK, "indextargets", "--format", DebianMirror.ORIGIN_FORMAT));
    } catch (PackagesUnavailableException e) {
      return List.of(); // The machine's lists may be damaged; the fetch does not need them.
    }
  }

  private List<String> apt(Path folder, String... arguments) throws PackagesUnavailableException {
    List<String> words = new ArrayList<>();
    for (String option :
        List.of(
            "Dir::Etc::sourcelist=" + apt.resolve("sources.list"),
            "Dir::Etc::sourceparts=/dev/null",
            "Dir::State::lists=" + apt.resolve("lists"),
            "Dir::State::status=" + apt.resolve("status"),
            "Dir::Cache=" + apt.resolve("cache"),
            "APT::Install-Recommends=false",
            "APT::Sandbox::User=",
            "Acquire::Languages=none",
            "Acquire::Retries=3",
            "APT::Update::Error-Mode=any", // else a missing network is only a warning
            NO_LOCK)) {
      words.addAll(List.of("-o", option));
    }
    words.addAll(List.of(arguments));
    return clients.run(CLIENT, folder, words);
  }

  /**
   * Checks that Debian still has the wanted version: releases get newer versions of some packages,
   * which may lack the bug.
   */
  private void requireVersion(String name, String found, String wanted)
      throws PackagesUnavailableException {
    String upstream = found.replaceFirst("^\\d+:", "");
    if (!upstream.matches(Pattern.quote(wanted) + "([^0-9].*)?")) {
      throw new PackagesUnavailableException(
          "Debian %s has version %s of %s, not %s any more"
              .formatted(release, upstream, name, wanted));
    }
  }
}
