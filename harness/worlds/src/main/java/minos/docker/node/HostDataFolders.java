package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.Mount;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.docker.Engine;
import minos.host.clock.ServerClocks;
import minos.host.disk.DataFolderFiles;

/** Locates a node's data folders on the Docker host. */
public final class HostDataFolders {
  private HostDataFolders() {}

  /**
   * Maps each data folder's container path to its Docker host path. If the spec lists no data
   * folders, as in a cluster that an earlier run left running, uses all Minos volumes except the
   * one that holds Minos's own tools.
   */
  public static SequencedMap<String, Path> byContainerPath(Engine engine, ContainerNode node)
      throws FaultNotInjected {
    List<Path> dataPaths = node.spec().dataPaths().stream().map(Path::of).toList();
    SequencedMap<String, Path> folders = new LinkedHashMap<>();
    mounts(engine, node)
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

  /** The Docker host path of the volume that is mounted at a folder of the container. */
  static Path volumeAt(String folder, Engine engine, ContainerNode node) throws FaultNotInjected {
    return mounts(engine, node)
        .filter(mount -> containerPath(mount).equals(Path.of(folder)))
        .map(mount -> Path.of(String.valueOf(mount.getSource())))
        .findFirst()
        .orElseThrow(() -> new FaultNotInjected(node.name() + " has no volume at " + folder));
  }

  private static Stream<Mount> mounts(Engine engine, ContainerNode node) {
    List<Mount> mounts = engine.inspect(node.id()).getMounts();
    return mounts == null ? Stream.empty() : mounts.stream();
  }

  private static boolean isMinosDataVolume(Mount mount) {
    return String.valueOf(mount.getName()).startsWith("minos-")
        && !containerPath(mount).equals(Path.of(ServerClocks.TOOLS_FOLDER));
  }

  private static Path containerPath(Mount mount) {
    return Path.of(mount.getDestination() == null ? "" : mount.getDestination().getPath());
  }

  /**
   * The files of a node. Files in its first data folder are named by their relative paths, and all
   * other files by their full paths in the container.
   */
  static StoredFiles files(Engine engine, ContainerNode node) throws FaultNotInjected {
    try {
      SequencedMap<String, Path> foldersByPrefix = new LinkedHashMap<>();
      byContainerPath(engine, node)
          .forEach((containerPath, hostPath) -> {
            String namePrefix = foldersByPrefix.isEmpty() ? "" : containerPath + "/";
            foldersByPrefix.put(namePrefix, hostPath);
          });
      return new DataFolderFiles(
          foldersByPrefix, node.spec().layout(), /* areLoopDisks= */ node.loopDisk().isPresent());
    } catch (RuntimeException e) {
      throw new FaultNotInjected(node.name() + ": its volume: " + Engine.reason(e), e);
    }
  }
}
