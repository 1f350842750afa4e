package minos.cli.init.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.init.project.DescriptionText;
import minos.host.syscall.RecordedProgram.FileUse;
import minos.host.syscall.RecordedProgram.UseKind;

/**
 * Identifies a cluster's data files from its file accesses.
 *
 * @param uses empty if system calls could not be watched
 * @param outputFiles the redirected output of servers, which is no data even if it quotes values
 */
record WatchedFiles(List<ServerPaths> serverPaths, List<FileUse> uses, Set<Path> outputFiles) {
  /** The files that contain the test value that {@code init} wrote to the store. */
  List<Path> dataFiles() {
    return Stream.concat(files(UseKind.WRITTEN), files(UseKind.REPLACED))
        .filter(ServerPaths::containsProbeValue)
        .toList();
  }

  /**
   * Writes the {@code files} key, which names the log and the snapshot. The log is a file that is
   * written in place, preferably with fsync. The snapshot is a file that is replaced by a rename.
   * If there is only a replaced file, it counts as the log, since each write replaces it.
   */
  void describe(DescriptionText text) {
    List<Path> replaced = files(UseKind.REPLACED).toList();
    // A synced file without the test value is the second choice: the store may encode values.
    Stream<Path> synced =
        files(UseKind.SYNCED)
            .sorted(Comparator.comparing(file -> !ServerPaths.containsProbeValue(file)));
    Stream<Path> written =
        serverPaths.stream()
            .flatMap(ServerPaths::writtenFiles)
            .filter(ServerPaths::containsProbeValue);
    Stream<Path> logs =
        Stream.concat(synced, written)
            .filter(file -> !replaced.contains(file) && !outputFiles.contains(file));
    List<String> logEntry = entry("log", logs).toList();
    List<String> entries =
        Stream.concat(
                logEntry.stream(),
                entry(
                    logEntry.isEmpty() ? "log" : "snapshot",
                    replaced.stream().filter(ServerPaths::containsProbeValue)))
            .toList();
    if (!entries.isEmpty()) {
      text.line(
          "files: {" + String.join(", ", entries) + "}",
          "faults damage these; remove this line if they have no checksums");
    }
    if (!uses.isEmpty() && uses.stream().noneMatch(it -> it.kind() == UseKind.SYNCED)) {
      text.line("# init saw no fsync for its writes; it cannot see those through AIO or io_uring.");
    }
  }

  /** An entry such as {@code log: '{data}/wal'} for the first file in a data folder, if any. */
  private Stream<String> entry(String kind, Stream<Path> files) {
    return files
        .flatMap(file -> globFor(file).stream())
        .limit(1)
        .map(pattern -> kind + ": '" + pattern + "'");
  }

  private Optional<String> globFor(Path file) {
    return serverPaths.stream().flatMap(server -> server.globFor(file).stream()).findFirst();
  }

  private Stream<Path> files(UseKind use) {
    return uses.stream()
        .filter(it -> it.kind() == use)
        .map(FileUse::file)
        .filter(file -> Files.isRegularFile(file) && !outputFiles.contains(file));
  }
}
