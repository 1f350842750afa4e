package minos.store.description;

import java.util.List;
import java.util.Optional;

/**
 * The versions of a store.
 *
 * @param all in the order of the upgrades; at least one, which has no name if it is the only one
 * @param atStart version of each server when the cluster starts; further servers have the last one
 * @param canDowngrade whether a server can return to an earlier version with its data
 */
public record StoreVersions(List<StoreVersion> all, List<String> atStart, boolean canDowngrade) {

  /** Whether there are several versions, so that servers can be upgraded. */
  public boolean areSeveral() {
    return all.size() > 1;
  }

  /** A copy in which all versions use one image. */
  StoreVersions inImage(StoreImage image) {
    return new StoreVersions(
        all.stream()
            .map(version -> new StoreVersion(version.name(), version.server(), Optional.of(image)))
            .toList(),
        atStart,
        canDowngrade);
  }

  public StoreVersion named(String name) {
    Optional<StoreVersion> found =
        all.stream().filter(version -> version.name().equals(name)).findFirst();
    return found.orElseThrow(() -> new IllegalArgumentException("unknown version " + name));
  }

  /**
   * The version that a server has at the beginning of a run.
   *
   * @param number of the server, from 1
   */
  public StoreVersion initial(int number) {
    return named(atStart.get(Math.min(number, atStart.size()) - 1));
  }
}
