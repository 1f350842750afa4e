package minos.docker.engine;

import com.github.dockerjava.api.exception.DockerException;
import java.util.Optional;
import minos.docker.Engine;

/** Checks that an engine has the features that Minos needs. */
public final class EngineRequirements {
  private EngineRequirements() {}

  /**
   * Why Minos cannot use this engine; empty if it can.
   *
   * <p>Under cgroup v1, a rootless engine runs containers without cgroups. It cannot list or pause
   * their processes, so kills and pauses cannot be verified.
   */
  public static Optional<String> whyUnusable(Engine engine) {
    return whyUnusable(cgroupDriver(engine));
  }

  static Optional<String> whyUnusable(String cgroupDriver) {
    return cgroupDriver.equals("none")
        ? Optional.of(
            "this rootless Docker engine cannot list or pause the processes of a container,"
                + " because the machine uses cgroup v1")
        : Optional.empty();
  }

  private static String cgroupDriver(Engine engine) {
    try {
      return String.valueOf(engine.client().infoCmd().exec().getCGroupDriver());
    } catch (DockerException e) {
      return ""; // Try the engine anyway if it does not report its driver, as with Podman.
    }
  }
}
