package minos.cli.init.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import minos.host.syscall.RecordedProgram;

/**
 * Finds the configuration files of a server that a run cannot share with the user's cluster,
 * because they name its ports or its data.
 *
 * @param clusterPorts the ports of all servers
 */
record ConfigFiles(WatchedServer server, ServerPaths paths, List<Integer> clusterPorts) {
  /** The name in {@code {data}} of a folder that has only configuration files. */
  static final String FOLDER = "config";

  private static final String CODE_OR_LOG = ".*\\.(py|[cm]?js|ts|rb|go|java|sh|log)";

  /** Matches {@code node.yaml} or {@code conf/node.toml}, but not {@code package.json}. */
  private static final String CONFIG_FILE =
      "(?!package\\.json)([\\w.-]+/)?[\\w.-]+\\.(json|ya?ml|toml|ini|conf|cfg|properties|xml|hcl)";

  static boolean hasConfigName(Path file) {
    return String.valueOf(file.getFileName()).matches(CONFIG_FILE);
  }

  static boolean mayBeConfig(Path file) {
    return Files.isRegularFile(file)
        && file.toFile().length() < RecordedProgram.TEXT_BYTES_MAX
        && !file.toString().matches(CODE_OR_LOG);
  }

  /** The files that a command names, also by their folder or through other such files. */
  List<Path> namedBy(String command) {
    return namedBy(command, new HashSet<>());
  }

  private List<Path> namedBy(String text, Set<Path> visited) {
    List<Path> files = new ArrayList<>();
    for (Path path : paths.pathsIn(text)) {
      if (!visited.add(path)) {
        continue;
      }
      if (isSmallText(path)) {
        List<Path> included = namedBy(content(path), visited);
        if (namesCluster(path) || !included.isEmpty()) {
          files.add(path);
          files.addAll(included);
        }
      } else if (!server.folder().startsWith(path)
          && readIn(path).stream().anyMatch(this::hasOwnPort)) {
        paths.move(path, paths.holdsData(path), FOLDER);
        readIn(path).stream().filter(visited::add).forEach(files::add);
      }
    }
    return files;
  }

  /** The configuration files that the server has read in a folder. */
  List<Path> readIn(Path folder) {
    return server.textsRead().keySet().stream()
        .filter(file ->
            file.startsWith(folder) && folder.relativize(file).toString().matches(CONFIG_FILE))
        // The state of a server from an earlier start may look like settings.
        .filter(file -> !paths.holdsData(file))
        .sorted()
        .toList();
  }

  boolean hasOwnPort(Path file) {
    return server.ports().stream().anyMatch(port -> WatchedPorts.mentions(content(file), port));
  }

  private boolean namesCluster(Path file) {
    String content = content(file);
    return clusterPorts.stream().anyMatch(port -> WatchedPorts.mentions(content, port))
        || (hasConfigName(file) && paths.pathsIn(content).stream().anyMatch(paths::holdsData));
  }

  private boolean isSmallText(Path file) {
    boolean isOutput =
        !server.textsRead().containsKey(file)
            && server.recording().stream()
                .flatMap(it -> it.uses().stream())
                .anyMatch(it -> it.file().equals(file));
    return mayBeConfig(file) && !isOutput && !content(file).matches("(?s)#!.*|.*\0.*");
  }

  /** The text as the server has read it, without the comments that fill most sample files. */
  String content(Path file) {
    String text = server.textsRead().get(file);
    return (text == null ? WatchedCluster.readOrEmpty(file) : text)
        .replaceAll("(?m)^[ \\t]*[#;]([ #;].*)?\\R", "")
        .replaceAll("\\n{3,}", "\n\n");
  }
}
