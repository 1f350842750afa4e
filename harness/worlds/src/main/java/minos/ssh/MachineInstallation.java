package minos.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.host.ParallelTasks;
import minos.host.remote.RemoteHost;
import minos.local.CommandResult;
import minos.local.FileArchives;
import minos.local.Folders;
import minos.local.ShellText;
import minos.text.Sha256;

/**
 * The files and install script that a machine needs to run a server. Files keep their modes, and
 * belong to the server's user. Private (owner-only) files are removed after each run.
 *
 * @param name the folder name on the machine; must need no shell quoting
 * @param version changes whenever the files do
 * @param privatePacker packs only the private files; empty if there are none
 * @param script runs as root in the installation folder; may be empty
 */
public record MachineInstallation(
    String name, String version, Packer packer, Optional<Packer> privatePacker, String script) {
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(15);

  /**
   * A file in the installation folder. It lists the private files, so that the host's watchdog
   * (which cleans up even if Minos dies) can remove them.
   */
  private static final String PRIVATE_LIST_FILE = ".private-files";

  /** A command that finds the files that neither group nor others may read. */
  private static final String FIND_PRIVATE_FILES =
      "find \"$PWD\" -type f ! -perm /044 ! -name '" + PRIVATE_LIST_FILE + "*'";

  /** Writes the files into a tar archive; called only if a machine lacks them. */
  public interface Packer {
    void pack(Path archive) throws IOException;
  }

  /**
   * A machine to install on.
   *
   * @param user the server's user and group, such as {@code 1000:1000}
   */
  record Target(RemoteHost host, String user) {}

  /** Creates an installation from files and folders within a local folder. */
  public static MachineInstallation of(String name, Path folder, List<String> files, String script)
      throws IOException {
    StringBuilder version = new StringBuilder();
    List<String> privateFiles = new ArrayList<>();
    for (String each : files) {
      try (Stream<Path> tree = Files.walk(folder.resolve(each))) {
        for (Path file : tree.filter(Files::exists).sorted().toList()) {
          PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
          String mode = PosixFilePermissions.toString(attributes.permissions());
          String path = folder.relativize(file).toString();
          version.append(path).append(mode);
          if (attributes.isRegularFile()) {
            version.append(List.of(attributes.size(), attributes.lastModifiedTime()));
            boolean isReadableOnlyByOwner = mode.matches("...-..-.."); // such as rw-------
            if (isReadableOnlyByOwner) {
              privateFiles.add(path);
            }
          }
        }
      }
    }
    return new MachineInstallation(
        name,
        version.toString(),
        archive -> FileArchives.pack(folder, files, archive),
        privateFiles.isEmpty()
            ? Optional.empty()
            : Optional.of(archive -> FileArchives.pack(folder, privateFiles, archive)),
        script);
  }

  /** The installation folder, next to the run's folder. */
  String remoteFolder(RemoteHost host) {
    return storesFolder(host) + "/" + name;
  }

  private static String storesFolder(RemoteHost host) {
    return Path.of(host.folder()).resolveSibling("stores").toString();
  }

  /** The file whose existence shows that exactly this installation is complete. */
  private String stampFile(Target target) {
    return remoteFolder(target.host)
        + "/.minos-"
        + HexFormat.of().formatHex(Sha256.of(version + script + target.user));
  }

  /**
   * Installs on each machine that lacks an identical installation.
   *
   * @param archive the path for a temporary local archive
   * @throws FaultNotInjected if packing or a command on a machine fails
   */
  void ensureInstalled(List<Target> targets, Path archive, StartProgress progress)
      throws FaultNotInjected {
    List<Boolean> isInstalled =
        ParallelTasks.map(
            targets,
            FaultNotInjected.class,
            it -> it.host.run("test -e " + stampFile(it)).succeeded());
    List<Target> upToDate =
        targets.stream().filter(it -> isInstalled.get(targets.indexOf(it))).toList();
    List<Target> outdated = targets.stream().filter(it -> !upToDate.contains(it)).toList();
    if (!outdated.isEmpty()) {
      progress.at("installing " + name, /* progress= */ "");
      pack(packer, archive);
      ParallelTasks.forEach(outdated, FaultNotInjected.class, it -> install(it, archive));
    }
    if (!upToDate.isEmpty() && privatePacker.isPresent()) {
      pack(privatePacker.get(), archive);
      ParallelTasks.forEach(
          upToDate, FaultNotInjected.class, it -> restorePrivateFiles(it, archive));
    }
    Folders.deleteTemporary(archive);
  }

  private void pack(Packer filePacker, Path archive) throws FaultNotInjected {
    try {
      filePacker.pack(archive);
    } catch (IOException e) {
      throw new FaultNotInjected("cannot pack the files of " + name + ": " + e.getMessage(), e);
    }
  }

  /** A script that enters the installation folder and registers its private files for removal. */
  private String enterFolderScript(RemoteHost host) {
    return "cd %s && ln -sf \"$PWD/%s\" %s/private"
        .formatted(remoteFolder(host), PRIVATE_LIST_FILE, host.folder());
  }

  /** Unpacks the private files that an earlier run removed, and gives them to the server's user. */
  private void restorePrivateFiles(Target target, Path archive) throws FaultNotInjected {
    target.host.runWithInputFile(
        archive,
        "%s && tar -xf - --no-same-owner --skip-old-files && xargs -0r chown %s <%s && sync -f ."
            .formatted(enterFolderScript(target.host), target.user, PRIVATE_LIST_FILE));
  }

  private void install(Target target, Path archive) throws FaultNotInjected {
    RemoteHost host = target.host;
    // Unpacks into a fresh folder. Lists the private files even if that fails, so that the
    // watchdog removes those that did arrive.
    host.runWithInputFile(
        archive,
        """
        rm -rf %1$s && (umask 022 && mkdir -p %1$s) && %2$s || exit
        tar -xf - --no-same-owner && chown -R %3$s .
        status=$?
        %4$s -print0 >%5$s && exit $status
        """
            .formatted(
                remoteFolder(host),
                enterFolderScript(host),
                target.user,
                FIND_PRIVATE_FILES,
                PRIVATE_LIST_FILE));
    if (!script.isEmpty()) {
      // Invalidate all other installations, since this script may overwrite what they installed.
      host.runOrFail("rm -f " + storesFolder(host) + "/*/.minos-*");
    }
    // Line 1 runs the install script with fd 9 closed, so that its daemons do not inherit the lock
    // for which the watchdog waits (see HostLease). Line 2 takes private files off the removal list
    // if the script changed them, since a later run could not restore them, and then creates the
    // stamp file.
    CommandResult result =
        host.run(
            INSTALL_TIMEOUT,
            """
            cd %s && sh -ec %s >.minos-log 2>&1 9>&- || { tail -1 .minos-log; exit 1; }
            %s ! -cnewer %4$s -print0 >%4$s.new && mv %4$s.new %4$s && touch %5$s && sync -f .
            """
                .formatted(
                    remoteFolder(host),
                    ShellText.quote(script),
                    FIND_PRIVATE_FILES,
                    PRIVATE_LIST_FILE,
                    stampFile(target)));
    if (!result.succeeded()) {
      throw new FaultNotInjected(
          "%s: 'install' failed: %s; see %s/.minos-log there"
              .formatted(host.name(), result.output().strip(), remoteFolder(host)));
    }
  }
}
