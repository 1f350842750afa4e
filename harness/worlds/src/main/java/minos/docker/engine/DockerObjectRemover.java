package minos.docker.engine;

import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.nio.file.Path;
import java.util.Map;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.host.disk.LoopDisk;
import minos.log.MinosLog;

/** Removes containers, volumes and networks if they exist. Methods return false on failure. */
public record DockerObjectRemover(Engine engine) {
  private static final MinosLog LOG = MinosLog.of(DockerObjectRemover.class);

  /** Kills and removes a container with its anonymous volumes. */
  public boolean removeContainer(String id) {
    return tryRemove(
        "container " + id,
        () ->
            engine.client().removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec());
  }

  /** Removes a volume; if it backs a {@link LoopDisk}, releases the disk first. */
  public boolean removeVolume(String name) {
    return tryRemove(
        "volume " + name,
        () -> {
          InspectVolumeResponse volume = engine.client().inspectVolumeCmd(name).exec();
          Map<String, String> labels = volume.getLabels();
          if (labels != null && labels.containsKey(DockerLabels.LOOP_DISK_FILE)) {
            releaseDisk(Path.of(volume.getMountpoint()));
          }
          engine.client().removeVolumeCmd(name).exec();
        });
  }

  private static void releaseDisk(Path folder) {
    try {
      LoopDisk.release(folder);
    } catch (ClusterFailed e) {
      LOG.warn("{}", e.getMessage());
    }
  }

  public boolean removeNetwork(String name) {
    return tryRemove("network " + name, () -> engine.client().removeNetworkCmd(name).exec());
  }

  private static boolean tryRemove(String description, Runnable removal) {
    try {
      removal.run();
      return true;
    } catch (NotFoundException e) {
      return true;
    } catch (DockerException e) {
      if (e instanceof ConflictException
          && String.valueOf(e.getMessage()).contains("already in progress")) {
        return true; // The engine is removing it already.
      }
      LOG.warn("{} was not removed: {}", description, Engine.reason(e));
      return false;
    }
  }
}
