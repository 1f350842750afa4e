package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /** The files of a node: those of its first folder by relative names, others by full paths. */
  static StoredFiles files(Engine engine, ContainerNode node) throws FaultNotInjected {
    try {
      SequencedMap<String, StoredFiles> folders = new LinkedHashMap<>();
      for (Map.Entry<String, Path> folder : of(engine, node).entrySet()) {
        String prefix = folders.isEmpty() ? "" : folder.getKey() + "/";
        BiPredicate<StoredFiles.Kind, String> layout =
            (kind, name) -> node.spec().layout().is(kind, prefix + name);
        folders.put(
            prefix,
            node.ownDisk().isPresent()
                ? new LoopDiskFiles(new LoopDisk(folder.getValue()), layout)
                : new VolumeFiles(folder.getValue(), layout));
      }
      return new AllFolders(folders);
    } catch (RuntimeException e) {
      throw new FaultNotInjected(node.name() + ": its volume: " + Engine.reason(e), e);
    }
  }

  /**
   * @param folders by the prefix of the names of their files
   */
  private record AllFolders(SequencedMap<String, StoredFiles> folders) implements StoredFiles {
    @Override
    public List<String> list(Kind kind) throws FaultNotInjected {
      List<String> names = new ArrayList<>();
      for (Map.Entry<String, StoredFiles> folder : folders.entrySet()) {
        folder.getValue().list(kind).forEach(name -> names.add(folder.getKey() + name));
      }
      return names;
    }

    private record Located(StoredFiles folder, String name) {}

    private Located locate(String name) {
      return folders.entrySet().stream()
          .filter(folder -> name.startsWith(folder.getKey()))
          .max(Comparator.comparingInt(folder -> folder.getKey().length()))
          .map(folder -> new Located(folder.getValue(), name.substring(folder.getKey().length())))
          .orElseThrow();
    }

    @Override
    public byte[] read(String name) throws FaultNotInjected {
      Located file = locate(name);
      return file.folder().read(file.name());
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
      Located file = locate(name);
      file.folder().write(file.name(), position, bytes);
    }

    @Override
    public void truncate(String name, long size) throws FaultNotInjected {
      Located file = locate(name);
      file.folder().truncate(file.name(), size);
    }

    @Override
    public int wipe() throws FaultNotInjected {
      int removed = 0;
      for (StoredFiles folder : folders.values()) {
        removed += folder.wipe();
      }
      return removed;
    }
  }
}
