package minos.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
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
 * What a machine gets before a server can start there.
 *
 * @param name of the folder on the machine; a plain word
 * @param version changes whenever the files do
 * @param script runs as root in the copy; may be empty
 */
public record MachineInstallation(String name, String version, Packer packer, String script) {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** Writes the files into an archive of tar; called only if a machine lacks them. */
  public interface Packer {
    void pack(Path archive) throws IOException;
  }

  /** Copies of files and folders in a folder of this machine. */
  public static MachineInstallation of(String name, Path folder, List<String> files, String script)
      throws IOException {
    StringBuilder version = new StringBuilder();
    for (String each : files) {
      try (Stream<Path> below = Files.walk(folder.resolve(each))) {
        for (Path file : below.filter(Files::isRegularFile).sorted().toList()) {
          version.append(
              List.of(folder.relativize(file), Files.size(file), Files.getLastModifiedTime(file)));
        }
      }
    }
    return new MachineInstallation(
        name, version.toString(), archive -> FileArchives.pack(folder, files, archive), script);
  }

  String remoteFolder() {
    return Machine.HOME + "/stores/" + name;
  }

  /**
   * Copies and installs, unless a machine has the same from an earlier run.
   *
   * @param archive a file of this machine that does not exist yet
   */
  void ensureOn(List<RemoteHost> hosts, Path archive, StartProgress progress)
      throws FaultNotInjected {
    String stamp =
        remoteFolder() + "/.minos-" + HexFormat.of().formatHex(Sha256.of(version + script));
    List<Boolean> haveIt =
        ParallelTasks.each(
            hosts, FaultNotInjected.class, host -> host.run("test -e " + stamp).succeeded());
    List<RemoteHost> lacking =
        hosts.stream().filter(host -> !haveIt.get(hosts.indexOf(host))).toList();
    if (lacking.isEmpty()) {
      return;
    }
    progress.at("installing " + name, "");
    try {
      packer.pack(archive);
    } catch (IOException e) {
      throw new FaultNotInjected("cannot pack the files of " + name + ": " + e.getMessage(), e);
    }
    ParallelTasks.each(lacking, FaultNotInjected.class, host -> install(host, archive, stamp));
    Folders.deleteTemporary(archive);
  }

  private String install(RemoteHost host, Path archive, String stamp) throws FaultNotInjected {
    host.upload(
        archive,
        "rm -rf %1$s && mkdir -p %1$s && tar -xf - --no-same-owner -C %1$s && chmod -R a+rX %1$s"
            .formatted(remoteFolder()));
    if (!script.isEmpty()) {
      // It may replace what the script of another store or version has installed.
      String unused = host.output("rm -f " + Machine.HOME + "/stores/*/.minos-*");
    }
    // Without the lease, which a daemon that the script starts would keep.
    CommandResult result =
        host.run(
            LIMIT,
            "cd %s && sh -ec %s >.minos-log 2>&1 9>&- && touch %s && sync -f . || { tail -1 .minos-log; exit 1; }"
                .formatted(remoteFolder(), ShellText.word(script), stamp));
    if (!result.succeeded()) {
      throw new FaultNotInjected(
          "%s: 'install' failed: %s; see %s/.minos-log there"
              .formatted(host.name(), result.output().strip(), remoteFolder()));
    }
    return stamp;
  }
}
