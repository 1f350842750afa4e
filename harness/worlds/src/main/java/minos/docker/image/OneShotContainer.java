package minos.docker.image;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.util.concurrent.TimeUnit;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.engine.ContainerLogs;
import minos.docker.engine.DockerLabels;

/** Runs one script in a temporary container without a network. */
public final class OneShotContainer {
  private static final int TIMEOUT_SECONDS = 20;

  private OneShotContainer() {}

  /** The command that creates a container which belongs to no run. */
  public static CreateContainerCmd command(Engine engine, String image, String... entrypoint) {
    return engine
        .client()
        .createContainerCmd(image)
        .withLabels(DockerLabels.forRun(/* run= */ "probe"))
        .withEntrypoint(entrypoint);
  }

  /**
   * Runs a bash script that may change the container's network settings.
   *
   * @return its output
   * @throws ClusterFailed if the container could not be created or timed out
   */
  public static String run(Engine engine, String image, String script) throws ClusterFailed {
    DockerClient client = engine.client();
    HostConfig isolated =
        HostConfig.newHostConfig().withNetworkMode("none").withCapAdd(Capability.NET_ADMIN);
    String id = "";
    try {
      id =
          command(engine, image, "/bin/bash", "-c", script).withHostConfig(isolated).exec().getId();
      client.startContainerCmd(id).exec();
      client
          .waitContainerCmd(id)
          .exec(new WaitContainerResultCallback())
          .awaitStatusCode(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return ContainerLogs.readAll(engine, id);
    } catch (RuntimeException e) {
      throw new ClusterFailed("cannot run a container of " + image + ": " + Engine.reason(e), e);
    } finally {
      if (!id.isEmpty()) {
        client.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
      }
    }
  }
}
