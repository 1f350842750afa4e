package minos.docker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.docker.network.ContainerReachability;
import minos.docker.node.Cgroup;
import minos.host.ParallelTasks;
import minos.host.disk.LoopDisk;
import minos.host.syscall.SupervisorProbe;

/** The faults that are unavailable in any container, given this engine, kernel and user. */
public final class EngineFaultLimits {
  private EngineFaultLimits() {}

  /**
   * Returns the unavailable faults, each with its reason.
   *
   * @param image the image that contains the tools for network faults
   */
  public static Map<Capability, String> unavailableCapabilities(String image) {
    Map<Capability, String> unavailable =
        Capabilities.allMissingExcept(
            List.of(
                Capabilities.OS_LEVEL, Capabilities.DISKS_AND_CLOCKS, Capabilities.STORE_DEPENDENT),
            "containers do not support it");
    unavailable.put(Capability.POD_DELETION, "only Kubernetes has pods");
    unavailable.putAll(Kernel.of(image).lacks());
    unavailable.put(
        Capability.HELD_DATA, "only the relay between processes can hold the data of a connection");
    markUnavailable(unavailable, clientCutObstacle(), Capability.PARTITION_CLIENT);
    markUnavailable(unavailable, limitObstacle(), Capability.CPU, Capability.MEMORY);
    markUnavailable(
        unavailable,
        volumeObstacle(),
        Capability.DISK_ROT,
        Capability.WIPE,
        Capability.WIPE_RESTART);
    return unavailable;
  }

  /** Like {@link #unavailableCapabilities}, for a system that has its servers' calls watched. */
  public static Map<Capability, String> unavailableWithWatchedCalls(String image) {
    Map<Capability, String> unavailable = unavailableCapabilities(image);
    unavailable.remove(Capability.SYSTEM_CALLS);
    markUnavailable(
        unavailable,
        volumeObstacle()
            .map(why -> "watching the system calls of a container needs root on the Docker host")
            .or(() -> SupervisorProbe.local().whyCannotWatchFileCalls()),
        Capability.SYSTEM_CALLS);
    return unavailable;
  }

  /** Marks the capabilities as unavailable if a reason is given. */
  public static void markUnavailable(
      Map<Capability, String> unavailable, Optional<String> why, Capability... capabilities) {
    why.ifPresent(
        reason -> List.of(capabilities).forEach(capability -> unavailable.put(capability, reason)));
  }

  /** Why nodes cannot have their own disks here, in one line; empty if they can. */
  public static Optional<String> diskObstacle() {
    return volumeObstacle().or(LoopDisk::unsupportedReason);
  }

  /** Why files in volumes cannot be changed from outside a container; empty if they can. */
  public static Optional<String> volumeObstacle() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.of("changing files of a container needs root");
    }
    return askEngine(engine -> {
      String dockerRoot = String.valueOf(engine.client().infoCmd().exec().getDockerRootDir());
      boolean isOnDockerHost =
          engine.endpoint().getScheme().equals("unix") && Files.isDirectory(Path.of(dockerRoot));
      return isOnDockerHost
          ? Optional.empty()
          : Optional.of("changing files of a container works only on the Docker host");
    });
  }

  /** Why clients cannot be partitioned from nodes here; empty if they can. */
  public static Optional<String> clientCutObstacle() {
    return askEngine(engine ->
        Optional.of(ContainerReachability.of(engine))
            .filter(route -> !route.isDirect())
            .map(route ->
                "clients reach containers only "
                    + route
                    + ", so a partition between clients and nodes cannot be verified"));
  }

  /** Why the resource limits of running containers cannot be changed; empty if they can. */
  public static Optional<String> limitObstacle() {
    return askEngine(Cgroup::whyUnsupported);
  }

  private static Optional<String> askEngine(
      ParallelTasks.Work<Engine, Optional<String>, ClusterFailed> findObstacle) {
    try (Engine engine = Engine.connect()) {
      return findObstacle.apply(engine);
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
