package minos.host.disk;

import java.util.List;
import java.util.function.BiPredicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;

/**
 * Accesses the files on the {@link LoopDisk} of a node; while the node is down, mounts the disk for
 * each access.
 */
public record LoopDiskFiles(LoopDisk disk, BiPredicate<StoredFiles.Kind, String> layout)
    implements StoredFiles {
  private interface Work<T> {
    T on(VolumeFiles files) throws FaultNotInjected;
  }

  private <T> T mounted(Work<T> work) throws FaultNotInjected {
    return disk.isMounted()
        ? work.on(new VolumeFiles(disk.folder(), layout))
        : disk.whileDown(folder -> work.on(new VolumeFiles(folder, layout)));
  }

  @Override
  public List<String> list(Kind kind) throws FaultNotInjected {
    return mounted(files -> files.list(kind));
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    return mounted(files -> files.read(name));
  }

  @Override
  public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
    mounted(files -> {
      files.write(name, position, bytes);
      return name;
    });
  }

  @Override
  public void truncate(String name, long size) throws FaultNotInjected {
    mounted(files -> {
      files.truncate(name, size);
      return name;
    });
  }

  @Override
  public int wipe() throws FaultNotInjected {
    return mounted(VolumeFiles::wipe);
  }
}
