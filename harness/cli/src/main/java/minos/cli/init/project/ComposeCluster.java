package minos.cli.init.project;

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
 * @param groups the groups of services; at least one is a target of faults
 * @param ignoredSettings the compose settings that Minos does not apply
 */
record ComposeCluster(String file, List<ServiceGroup> groups, List<String> ignoredSettings) {

  /**
   * Reads the first compose file of a folder; empty if there is none, or if it starts no server.
   */
  static Optional<ComposeCluster> readFrom(Path folder) throws IOException, MalformedYamlException {
    for (String name : ComposeFile.STANDARD_FILE_NAMES) {
      if (Files.isRegularFile(folder.resolve(name))) {
        ComposeFile compose = ComposeFile.read(folder.resolve(name), Map.of());
        List<String> ignoredSettings =
            compose.ignoredFeatures(compose.startedServices(/* extraProfiles= */ List.of()));
        List<ServiceGroup> groups = ServiceGroup.of(compose);
        return groups.stream().anyMatch(ServiceGroup::isFaultTarget)
            ? Optional.of(new ComposeCluster(name, groups, ignoredSettings))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** The group that clients most likely talk to: by kind (gateways first), then the largest. */
  ServiceGroup clientFacingGroup() {
    return Collections.min(
        groups,
        Comparator.comparing(ServiceGroup::kind)
            .thenComparingInt(group -> -group.containerCount()));
  }

  boolean hasSeveralServers() {
    int serverCount =
        groups.stream()
            .filter(ServiceGroup::isFaultTarget)
            .mapToInt(ServiceGroup::containerCount)
            .sum();
    return serverCount > 1;
  }
}
