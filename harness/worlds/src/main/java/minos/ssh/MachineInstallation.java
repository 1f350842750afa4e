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
 * What a machine gets before a server can start there. Files keep their modes, and belong to the
 * user of the server. Private files, which only their owner may read, stay only during a run.
 *
 * @param name of the folder on the machine; a plain word
 * @param version changes whenever the files do
 * @param privateFiles packs only the private ones; empty if there are none
 * @param script runs as root in the copy; may be empty
 */
public record MachineInstallation(
    String name, String version, Packer packer, Optional<Packer> privateFiles, String script) {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** In the copy; names the files that the guard removes. */
  private static final String PRIVATE_LIST = ".private-files";

  private static final String FIND_PRIVATE =
      "find \"$PWD\" -type f ! -perm /044 ! -name '" + PRIVATE_LIST + "*'";

  /** Writes the files into an archive of tar; called only if a machine lacks them. */
  public interface Packer {
    void pack(Path archive) throws IOException;
  }

  /**
   * A machine that gets it.
   *
   * @param user of the server: {@code 1000:1000}
   */
  record Target(RemoteHost host, String user) {}

  /** Copies of files and folders in a folder of this machine. */
  public static MachineInstallation of(String name, Path folder, List<String> files, String script)
      throws IOException {
    StringBuilder version = new StringBuilder();
    List<String> privateFiles = new ArrayList<>();
    for (String each : files) {
      try (Stream<Path> below = Files.walk(folder.resolve(each))) {
        for (Path file : below.filter(Files::exists).sorted().toList()) {
          PosixFileAttributes found = Files.readAttributes(file, PosixFileAttributes.class);
          String mode = PosixFilePermissions.toString(found.permissions());
          String path = folder.relativize(file).toString();
          version.append(path).append(mode);
          if (found.isRegularFile()) {
            version.append(List.of(found.size(), found.lastModifiedTime()));
            if (mode.matches("...-..-..")) {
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

  /** The folder of the copy, beside that of the run. */
  String remoteFolder(RemoteHost host) {
    return stores(host) + "/" + name;
  }

  private static String stores(RemoteHost host) {
    return Path.of(host.folder()).resolveSibling("stores").toString();
  }

  private String stamp(Target target) {
    return remoteFolder(target.host)
        + "/.minos-"
        + HexFormat.of().formatHex(Sha256.of(version + script + target.user));
  }

  /**
   * Copies and installs, unless a machine has the same from an earlier run.
   *
   * @param archive a file of this machine that does not exist yet
   */
  void ensureOn(List<Target> targets, Path archive, StartProgress progress)
      throws FaultNotInjected {
    List<Boolean> haveIt =
        ParallelTasks.each(
            targets, FaultNotInjected.class, it -> it.host.run("test -e " + stamp(it)).succeeded());
    List<Target> having = targets.stream().filter(it -> haveIt.get(targets.indexOf(it))).toList();
    List<Target> lacking = targets.stream().filter(it -> !having.contains(it)).toList();
    if (!lacking.isEmpty()) {
      progress.at("installing " + name, "");
      pack(packer, archive);
      ParallelTasks.forEach(lacking, FaultNotInjected.class, it -> install(it, archive));
    }
    if (!having.isEmpty() && privateFiles.isPresent()) {
      pack(privateFiles.get(), archive);
      ParallelTasks.forEach(having, FaultNotInjected.class, it -> restorePrivateFiles(it, archive));
    }
    Folders.deleteTemporary(archive);
  }

  private void pack(Packer files, Path archive) throws FaultNotInjected {
    try {
      files.pack(archive);
    } catch (IOException e) {
      throw new FaultNotInjected("cannot pack the files of " + name + ": " + e.getMessage(), e);
    }
  }

  /** A script that enters the copy, and tells the guard of its private files. */
  private String enter(RemoteHost host) {
    return "cd %s && ln -sf \"$PWD/%s\" %s/private"
        .formatted(remoteFolder(host), PRIVATE_LIST, host.folder());
  }

  private void restorePrivateFiles(Target target, Path archive) throws FaultNotInjected {
    target.host.upload(
        archive,
        "%s && tar -xf - --no-same-owner --skip-old-files && xargs -0r chown %s <%s && sync -f ."
            .formatted(enter(target.host), target.user, PRIVATE_LIST));
  }

  private void install(Target target, Path archive) throws FaultNotInjected {
    RemoteHost host = target.host;
    host.upload(
        archive,
        """
        rm -rf %1$s && (umask 022 && mkdir -p %1$s) && %2$s || exit
        tar -xf - --no-same-owner && chown -R %3$s .
        status=$?
        %4$s -print0 >%5$s && exit $status
        """
            .formatted(remoteFolder(host), enter(host), target.user, FIND_PRIVATE, PRIVATE_LIST));
    if (!script.isEmpty()) {
      // It may replace what the script of another store or version has installed.
      host.output("rm -f " + stores(host) + "/*/.minos-*");
    }
    // Without the lease, which a daemon that the script starts would keep. Private files that the
    // script has changed must stay, since a later run could not send them again.
    CommandResult result =
        host.run(
            LIMIT,
            """
            cd %s && sh -ec %s >.minos-log 2>&1 9>&- || { tail -1 .minos-log; exit 1; }
            %s ! -cnewer %4$s -print0 >%4$s.new && mv %4$s.new %4$s && touch %5$s && sync -f .
            """
                .formatted(
                    remoteFolder(host),
                    ShellText.word(script),
                    FIND_PRIVATE,
                    PRIVATE_LIST,
                    stamp(target)));
    if (!result.succeeded()) {
      throw new FaultNotInjected(
          "%s: 'install' failed: %s; see %s/.minos-log there"
              .formatted(host.name(), result.output().strip(), remoteFolder(host)));
    }
  }
}
