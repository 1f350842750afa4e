package minos.cluster.capability;

import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.CustomFaults;
import minos.cluster.NodeVersions;

/** The faults that need more from a store than its nodes and its network. */
public interface StoreFaults {
  /**
   * Capabilities that the running servers turned out to lack, and why, in addition to {@link
   * minos.cluster.SystemUnderTest#lacks}; only among those that the faults of the run need.
   */
  default Map<Capability, String> lacks() {
    return Map.of();
  }

  /** The faults that the store defines itself, if there are any. */
  default Optional<CustomFaults> customFaults() {
    return Optional.empty();
  }

  /** The versions of the store that nodes can run, if there are several. */
  default Optional<NodeVersions> versions() {
    return Optional.empty();
  }
}
