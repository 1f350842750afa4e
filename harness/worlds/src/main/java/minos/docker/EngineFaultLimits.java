package minos.docker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.docker.engine.VolumeAccessCheck;

/** The faults that this engine, its kernel and this user cannot inject into any container. */
public final class EngineFaultLimits {
  private EngineFaultLimits() {}

  /**
   * Returns the unavailable faults, each with its reason.
   *
   * @param image the image that contains the tools for network faults
   */
  public static Map<Capability, String> of(String image) {
    Map<Capability, String> lacks =
        Capabilities.allMissingExcept(
            List.of(
                Capabilities.OS_LEVEL, Capabilities.DISKS_AND_CLOCKS, Capabilities.STORE_DEPENDENT),
            "containers do not support it");
    lacks.put(Capability.POD_DELETION, "only Kubernetes has pods");
    lacks.putAll(Kernel.of(image).lacks());
    lacks.put(
        Capability.HELD_DATA, "only the relay between processes can hold the data of a connection");
    add(lacks, Containers.clientCutObstacle(), Capability.PARTITION_CLIENT);
    add(lacks, Containers.limitObstacle(), Capability.CPU, Capability.MEMORY);
    add(
        lacks,
        VolumeAccessCheck.obstacle(),
        Capability.DISK_ROT,
        Capability.WIPE,
        Capability.WIPE_RESTART);
    return lacks;
  }

  /** Marks the capabilities as unavailable if a reason is given. */
  public static void add(
      Map<Capability, String> lacks, Optional<String> why, Capability... capabilities) {
    why.ifPresent(
        reason -> List.of(capabilities).forEach(capability -> lacks.put(capability, reason)));
  }
}
