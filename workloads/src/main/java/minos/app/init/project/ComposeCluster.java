package minos.app.init.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.store.compose.ComposeFile;
import minos.yaml.MalformedYamlException;

/**
 * The cluster that the compose file of a project starts.
 *
 * @param groups at least one of them is hit by faults
 * @param ignored what Minos does not apply
 */
record ComposeCluster(String file, List<ServiceGroup> groups, List<String> ignored) {

  /**
   * Reads the first compose file of a folder; empty if there is none, or if it starts no server.
   */
  static Optional<ComposeCluster> in(Path folder) throws IOException, MalformedYamlException {
    for (String name : ComposeFile.NAMES) {
      if (Files.isRegularFile(folder.resolve(name))) {
        ComposeFile compose = ComposeFile.read(folder.resolve(name), Map.of());
        List<String> ignored = compose.ignored(compose.started(List.of()));
        return Optional.of(new ComposeCluster(name, ServiceGroup.of(compose), ignored))
            .filter(it -> it.groups.stream().anyMatch(ServiceGroup::isHit));
      }
    }
    return Optional.empty();
  }

  /** The group that clients most likely talk to. */
  ServiceGroup ofClients() {
    return Collections.min(
        groups,
        Comparator.comparing(ServiceGroup::kind).thenComparingInt(group -> -group.containers()));
  }

  boolean isCluster() {
    return groups.stream().filter(ServiceGroup::isHit).mapToInt(ServiceGroup::containers).sum() > 1;
  }
}
