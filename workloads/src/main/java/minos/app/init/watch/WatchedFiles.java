package minos.app.init.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.app.init.project.DescriptionText;
import minos.host.syscall.FileCallRecorder.FileUse;
import minos.host.syscall.FileCallRecorder.Use;

/**
 * Describes the files to which the writes of a cluster went.
 *
 * @param uses empty if system calls could not be watched
 */
record WatchedFiles(List<ServerPaths> servers, List<FileUse> uses) {
  private static final String SETTINGS =
      "(?!package\\.json)([\\w-]+/)?[\\w.-]+\\.(json|ya?ml|toml|ini|conf|cfg|properties|xml)";

  /** The settings files that servers have read but not changed, relative to a folder. */
  List<String> settingsIn(Path folder) {
    List<Path> changed = Stream.concat(files(Use.WRITTEN), files(Use.REPLACED)).toList();
    return files(Use.READ)
        .filter(file -> file.startsWith(folder) && !changed.contains(file))
        .map(file -> folder.relativize(file).toString())
        .filter(name -> name.matches(SETTINGS))
        .distinct()
        .toList();
  }

  /** The files that contain the value that the probe has written. */
  List<Path> data() {
    return Stream.concat(files(Use.WRITTEN), files(Use.REPLACED))
        .filter(ServerPaths::containsProbeValue)
        .toList();
  }

  /**
   * Writes which files are the log and the snapshot. Synced files are the first candidates for the
   * log. A file that is replaced as a whole is a snapshot if there is a log; otherwise it counts as
   * the log, since each write replaces it.
   */
  void describe(DescriptionText text) {
    List<Path> replaced = files(Use.REPLACED).toList();
    Stream<Path> logs =
        Stream.concat(files(Use.SYNCED), servers.stream().flatMap(ServerPaths::writtenData))
            .filter(file -> !replaced.contains(file));
    List<String> log = entry("log", logs).toList();
    List<String> entries =
        Stream.concat(log.stream(), entry(log.isEmpty() ? "log" : "snapshot", replaced.stream()))
            .toList();
    if (!entries.isEmpty()) {
      text.line(
          "files: {" + String.join(", ", entries) + "}",
          "faults damage these; remove this line if they have no checksums");
    }
    if (!uses.isEmpty() && uses.stream().noneMatch(it -> it.use() == Use.SYNCED)) {
      text.line("# No server called fsync for the writes of init.");
    }
  }

  private Stream<String> entry(String kind, Stream<Path> files) {
    return files
        .filter(ServerPaths::containsProbeValue)
        .flatMap(file -> pattern(file).stream())
        .limit(1)
        .map(pattern -> kind + ": '" + pattern + "'");
  }

  private Optional<String> pattern(Path file) {
    return servers.stream().flatMap(server -> server.pattern(file).stream()).findFirst();
  }

  private Stream<Path> files(Use use) {
    return uses.stream()
        .filter(it -> it.use() == use)
        .map(FileUse::file)
        .filter(Files::isRegularFile);
  }
}
