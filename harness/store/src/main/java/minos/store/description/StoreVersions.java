package minos.store.description;

import java.util.List;
import java.util.Optional;

/**
 * The versions of a store.
 *
 * @param all at least one version, in upgrade order; a sole version has no name
 * @param initialVersions the version of each server when the cluster starts; servers beyond the end
 *     of the list use the last entry
 * @param canDowngrade whether a server can return to an earlier version with its data
 */
public record StoreVersions(
    List<StoreVersion> all, List<String> initialVersions, boolean canDowngrade) {

  /** Whether there are several versions, so that servers can be upgraded. */
  public boolean canUpgrade() {
    return all.size() > 1;
  }

  /** A copy in which all versions use one image. */
  StoreVersions withImage(StoreImage image) {
    return new StoreVersions(
        all.stream()
            .map(version -> new StoreVersion(version.name(), version.server(), Optional.of(image)))
            .toList(),
        initialVersions,
        canDowngrade);
  }

  public StoreVersion named(String name) {
    Optional<StoreVersion> match =
        all.stream().filter(version -> version.name().equals(name)).findFirst();
    return match.orElseThrow(() -> new IllegalArgumentException("unknown version " + name));
  }

  /**
   * The version that a server has at the beginning of a run.
   *
   * @param number the number of the server, from 1
   */
  public StoreVersion initialVersionOf(int number) {
    return named(initialVersions.get(Math.min(number, initialVersions.size()) - 1));
  }
}
