package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.docker.Engine;
import minos.host.clock.ServerClocks;
import minos.host.disk.LoopDisk;
import minos.host.disk.LoopDiskFiles;
import minos.host.disk.VolumeFiles;

/** Finds the folders with the data of a node on the Docker host. */
public final class HostDataFolders {
  private HostDataFolders() {}

  /**
   * The folders by their paths in the container. If the data folders are unknown, as in a kept
   * cluster, all volumes of Minos count, except that of the tools.
   */
  public static SequencedMap<String, Path> of(Engine engine, ContainerNode node)
      throws FaultNotInjected {
    List<Mount> mounts = engine.client().inspectContainerCmd(node.id()).exec().getMounts();
    List<Path> known = node.spec().dataPaths().stream().map(Path::of).toList();
    SequencedMap<String, Path> folders = new LinkedHashMap<>();
    Optional.ofNullable(mounts).stream()
        .flatMap(List::stream)
        .filter(mount -> known.isEmpty() ? isOwn(mount) : known.contains(inside(mount)))
        .sorted(Comparator.comparingInt(mount -> known.indexOf(inside(mount))))
        .forEach(mount ->
            folders.put(inside(mount).toString(), Path.of(String.valueOf(mount.getSource()))));
    if (folders.isEmpty()) {
      throw new FaultNotInjected(node.name() + " has no volume with files to change");
    }
    return folders;
  }

  private static boolean isOwn(Mount mount) {
    return String.valueOf(mount.getName()).startsWith("minos-")
        && !inside(mount).equals(Path.of(ServerClocks.FOLDER));
  }

  private static Path inside(Mount mount) {
    return Path.of(mount.getDestination() == null ? "" : mount.getDestination().getPath());
  }

  /** The files of a node. Logs and snapshots are in its first folder, but a wipe empties all. */
  static StoredFiles files(Engine engine, ContainerNode node) throws FaultNotInjected {
    BiPredicate<StoredFiles.Kind, String> layout = node.spec().layout()::is;
    try {
      List<StoredFiles> folders = new ArrayList<>();
      for (Path folder : of(engine, node).values()) {
        folders.add(
            node.ownDisk().isPresent()
                ? new LoopDiskFiles(new LoopDisk(folder), layout)
                : new VolumeFiles(folder, layout));
      }
      return new AllFolders(folders);
    } catch (RuntimeException e) {
      throw new FaultNotInjected(node.name() + ": its volume: " + Engine.reason(e), e);
    }
  }

  private record AllFolders(List<StoredFiles> folders) implements StoredFiles {
    @Override
    public List<String> list(Kind kind) throws FaultNotInjected {
      return folders.getFirst().list(kind);
    }

    @Override
    public byte[] read(String name) throws FaultNotInjected {
      return folders.getFirst().read(name);
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
      folders.getFirst().write(name, position, bytes);
    }

    @Override
    public void truncate(String name, long size) throws FaultNotInjected {
      folders.getFirst().truncate(name, size);
    }

    @Override
    public int wipe() throws FaultNotInjected {
      int removed = 0;
      for (StoredFiles folder : folders) {
        removed += folder.wipe();
      }
      return removed;
    }
  }
}
