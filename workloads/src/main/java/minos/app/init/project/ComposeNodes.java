package minos.app.init.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.store.compose.ComposeFile;
import minos.yaml.MalformedYamlException;

/**
 * The services of a compose file that are most likely the nodes of the store.
 *
 * @param names of the services
 * @param port on which they listen; empty if the file does not name it
 */
record ComposeNodes(String file, List<String> names, Optional<String> port) {
  private static final List<String> FILES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  /** Finds the nodes in the first compose file of a folder; empty if there is no valid one. */
  static Optional<ComposeNodes> in(Path folder) throws IOException {
    for (String file : FILES) {
      if (Files.isRegularFile(folder.resolve(file))) {
        try {
          return of(file, ComposeFile.read(folder.resolve(file)));
        } catch (MalformedYamlException e) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<ComposeNodes> of(String file, ComposeFile compose) {
    List<String> likely = compose.likelyNodes();
    List<String> names = likely.isEmpty() ? compose.names().stream().limit(1).toList() : likely;
    Optional<String> port =
        compose.services().values().stream()
            .filter(each -> names.contains(each.name()))
            .flatMap(each -> each.network().ports().stream())
            .map(String::valueOf)
            .findFirst();
    return names.isEmpty() ? Optional.empty() : Optional.of(new ComposeNodes(file, names, port));
  }

  boolean isCluster() {
    return names.size() > 1;
  }
}
