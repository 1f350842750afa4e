package minos.gallery.fetch;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The Debian packages to skip when fetching. Each is either needed only at install time, or has
 * programs that a store finds on every machine anyway.
 */
final class DebianBasePackages {
  private static final Set<String> NAMES =
      Set.of(
          "adduser",
          "base-files",
          "base-passwd",
          "bash",
          "cdebconf",
          "coreutils",
          "dash",
          "debconf",
          "debianutils",
          "diffutils",
          "dpkg",
          "findutils",
          "grep",
          "gzip",
          "hostname",
          "init-system-helpers",
          "login",
          "libdbi-perl",
          "login.defs",
          "logrotate",
          "lsb-base",
          "mawk",
          "mount",
          "ncurses-bin",
          "openssl-provider-legacy",
          "passwd",
          "perl",
          "perl-base",
          "procps",
          "psmisc",
          "sed",
          "sensible-utils",
          "systemd",
          "sysvinit-utils",
          "tar",
          "ucf",
          "util-linux");

  private DebianBasePackages() {}

  /** A dpkg status file that lists these packages as installed, so that apt skips them. */
  static String dpkgStatus() {
    return NAMES.stream()
        .sorted()
        .map(DebianBasePackages::statusEntry)
        .collect(Collectors.joining("\n"));
  }

  /**
   * The version is high enough for any dependency. Multi-Arch is set because some packages depend
   * on {@code perl:any}.
   */
  private static String statusEntry(String name) {
    return """
    Package: %s
    Status: install ok installed
    Maintainer: Minos
    Architecture: all
    Multi-Arch: allowed
    Version: 9999:1
    Description: comes with the machine
    """
        .formatted(name);
  }
}
