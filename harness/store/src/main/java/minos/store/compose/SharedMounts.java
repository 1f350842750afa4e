package minos.store.compose;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the volumes and empty folders that containers share in a Compose file. Minos instead gives
 * each container a private one, so that a disk fault hits one node.
 */
final class SharedMounts {
  private SharedMounts() {}

  /** Describes the shared mounts that at least one container can write to. */
  static List<String> describe(List<ComposeService> services) {
    Map<String, Integer> containerCounts = new TreeMap<>();
    Set<String> writable = new HashSet<>();
    for (ComposeService service : services) {
      Set<String> mounted = new HashSet<>();
      for (ComposeService.Mount mount : service.mounts()) {
        name(mount).ifPresent(mounted::add);
        if (!mount.readOnly()) {
          name(mount).ifPresent(writable::add);
        }
      }
      mounted.forEach(
          name -> containerCounts.merge(name, service.startup().replicas(), Integer::sum));
    }
    return containerCounts.entrySet().stream()
        .filter(entry -> entry.getValue() > 1 && writable.contains(entry.getKey()))
        .map(entry -> "sharing of " + entry.getKey())
        .toList();
  }

  /** Names a volume or an empty local folder for messages; empty for other mounts. */
  private static Optional<String> name(ComposeService.Mount mount) {
    if (!mount.volume().isEmpty()) {
      return Optional.of("the volume " + mount.volume());
    }
    return !mount.source().isEmpty() && ComposeContainer.isMissingOrEmpty(Path.of(mount.source()))
        ? Optional.of("the folder " + mount.source())
        : Optional.empty();
  }
}
