package minos.docker.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;

/** Checks whether Minos can change files in Docker volumes directly, from outside a container. */
public final class VolumeAccessCheck {
  private VolumeAccessCheck() {}

  /** Why files in volumes cannot be changed, in one line; empty if they can. */
  public static Optional<String> whyUnsupported() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.of("changing files of a container needs root");
    }
    try (Engine engine = Engine.connect()) {
      String dockerRoot = String.valueOf(engine.client().infoCmd().exec().getDockerRootDir());
      boolean isOnDockerHost =
          engine.endpoint().getScheme().equals("unix") && Files.isDirectory(Path.of(dockerRoot));
      return isOnDockerHost
          ? Optional.empty()
          : Optional.of("changing files of a container works only on the Docker host");
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
