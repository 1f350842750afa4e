package minos.cluster.capability;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.World;

/** Where a system runs, and which faults it can have there. */
public interface WorldSupport {
  /** The name that users select the system by: {@code raft-kv}, {@code etcd}. */
  String name();

  Set<World> worlds();

  /** Whether its servers run before and after a run, which only connects to them. */
  default boolean isAttached() {
    return false;
  }

  /**
   * Why the system cannot currently run in a world, and what to do about it, in one line; empty if
   * it can. Called only for {@link #worlds()}; takes at most seconds and starts nothing.
   */
  default Optional<String> unavailable(World world) {
    return Optional.empty();
  }

  /**
   * Whether several of its clusters can run on one machine at the same time, which those with fixed
   * ports cannot.
   */
  default boolean runsSideBySide(World world) {
    return true;
  }

  /**
   * The capabilities that it currently lacks in a world, each with the reason in one line, such as
   * a missing kernel module or permission. Faults that need them are refused before anything is
   * started. Called only if the system is available; takes at most seconds.
   */
  default Map<Capability, String> lacks(World world) {
    return lacksWithoutHelp(name());
  }

  /** The capabilities of which a system has none unless it helps with them. */
  static Map<Capability, String> lacksWithoutHelp(String system) {
    Map<Capability, String> lacks = new EnumMap<>(Capability.class);
    for (Capability capability : Capability.values()) {
      if (capability.needsHelp()) {
        lacks.put(capability, system + " nodes do not support it");
      }
    }
    return lacks;
  }

  /**
   * How faults are injected in a world, by capability, if there are several ways. Called only if
   * the system is available.
   */
  default Map<Capability, String> means(World world) {
    return Map.of();
  }

  /** The faults that the store defines itself, by name, with one sentence each; usually none. */
  default Map<String, String> customFaults() {
    return Map.of();
  }

  /**
   * Removes what killed runs left behind; recognizes it by its labels and removes nothing else.
   *
   * @param broken abandoned runs with active faults; their kept clusters are healed
   * @return the actions taken, one line each
   * @throws ClusterFailed if something could not be removed
   */
  default List<String> removeLeftovers(World world, List<BrokenOff> broken) throws ClusterFailed {
    return List.of();
  }
}
