package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.Mount;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.docker.Engine;
import minos.host.clock.ServerClocks;
import minos.host.disk.DataFolderFiles;

/** Finds the folders with the data of a node on the Docker host. */
public final class HostDataFolders {
  private HostDataFolders() {}

  /**
   * Returns the folders on the Docker host, by their paths in the container. If the data folders
   * are unknown, as in a kept cluster, all of the node's Minos volumes count except the tools
   * volume.
   */
  public static SequencedMap<String, Path> of(Engine engine, ContainerNode node)
      throws FaultNotInjected {
    List<Mount> mounts = engine.client().inspectContainerCmd(node.id()).exec().getMounts();
    List<Path> dataPaths = node.spec().dataPaths().stream().map(Path::of).toList();
    SequencedMap<String, Path> folders = new LinkedHashMap<>();
    Optional.ofNullable(mounts).stream()
        .flatMap(List::stream)
        .filter(mount ->
            dataPaths.isEmpty()
                ? isMinosDataVolume(mount)
                : dataPaths.contains(containerPath(mount)))
        .sorted(Comparator.comparingInt(mount -> dataPaths.indexOf(containerPath(mount))))
        .forEach(mount ->
            folders.put(
                containerPath(mount).toString(), Path.of(String.valueOf(mount.getSource()))));
    if (folders.isEmpty()) {
      throw new FaultNotInjected(node.name() + " has no volume with files to change");
    }
    return folders;
  }

  private static boolean isMinosDataVolume(Mount mount) {
    return String.valueOf(mount.getName()).startsWith("minos-")
        && !containerPath(mount).equals(Path.of(ServerClocks.FOLDER));
  }

  private static Path containerPath(Mount mount) {
    return Path.of(mount.getDestination() == null ? "" : mount.getDestination().getPath());
  }

  /**
   * The files of a node. Files in its first folder have relative names, and all others have full
   * paths.
   */
  static StoredFiles files(Engine engine, ContainerNode node) throws FaultNotInjected {
    try {
      SequencedMap<String, Path> folders = new LinkedHashMap<>();
      of(engine, node)
          .forEach((containerPath, path) ->
              folders.put(folders.isEmpty() ? "" : containerPath + "/", path));
      return new DataFolderFiles(folders, node.spec().layout()::is, node.ownDisk().isPresent());
    } catch (RuntimeException e) {
      throw new FaultNotInjected(node.name() + ": its volume: " + Engine.reason(e), e);
    }
  }
}
