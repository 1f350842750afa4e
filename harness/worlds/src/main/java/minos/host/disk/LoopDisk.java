package minos.host.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.time.Polling;

/**
 * A file system for one node, stored in a file on the Docker host, so that faults can affect it
 * alone. Faults can fill it, or shut it down so that all writes not yet fsynced are lost, without
 * support of the node. Docker mounts it only while the node's container is running.
 *
 * @param folder mount point
 */
public record LoopDisk(Path folder) {
  /** Suffix of the volume that holds its file. */
  public static final String FILE_VOLUME = "-disk";

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String IMAGE = "disk.img";
  private static final String FILLER = ".minos-filler";
  static final String PROBE = ".minos-probe";
  private static final int BLOCK = 4096;
  private static final List<String> PROGRAMS =
      List.of("losetup", "mkfs.ext4", "debugfs", "fallocate", "perl");

  /** Shuts the file system down without flushing its journal: EXT4_IOC_SHUTDOWN, NOLOGFLUSH. */
  private static final String SHUT_DOWN =
      "open(my $disk, '<', $ARGV[0]) or die \"$!\"; my $how = pack('L', 2);"
          + " ioctl($disk, 0x8004587d, $how) or die \"$!\"";

  /** Why this machine cannot have such file systems, in one line; empty if it can. */
  public static Optional<String> obstacle() {
    return PROGRAMS.stream()
        .filter(program -> LocalProgram.find(program).isEmpty())
        .findFirst()
        .map(program -> "this machine has no program " + program)
        .or(() ->
            Files.exists(Path.of("/dev/loop-control"))
                ? Optional.empty()
                : Optional.of("the kernel of this machine has no loop devices"));
  }

  /**
   * Creates an empty file system.
   *
   * @param folder for its file
   * @return the device to mount
   */
  public static String make(Path folder, int megabytes) throws ClusterFailed {
    String image = folder.resolve(IMAGE).toString();
    ran("truncate", "-s", megabytes + "M", image);
    ran("mkfs.ext4", "-q", "-m", "0", image);
    // Some stores start only with an empty folder, which the engine then gives to their user.
    ran("debugfs", "-w", "-R", "rmdir lost+found", image);
    return ran("losetup", "--find", "--show", image).strip();
  }

  /** Whether Minos has put this file on a disk. */
  static boolean isOwnFile(Path file) {
    return file.endsWith(FILLER) || file.endsWith(PROBE);
  }

  /** Releases the loop device of the file in a folder, if there is one. */
  public static void release(Path folder) throws ClusterFailed {
    for (String device : devices(folder)) {
      ran("losetup", "-d", device);
    }
  }

  private static List<String> devices(Path folder) throws ClusterFailed {
    return ran("losetup", "-j", folder.resolve(IMAGE).toString())
        .lines()
        .map(line -> line.substring(0, line.indexOf(':')))
        .toList();
  }

  private static String ran(String... words) throws ClusterFailed {
    CommandResult result = LocalProgram.of(words).run(LIMIT);
    if (!result.succeeded()) {
      throw new ClusterFailed(
          "cannot prepare the disk of a node: %s: %s"
              .formatted(String.join(" ", words), result.output().strip()));
    }
    return result.output();
  }

  /** Shuts the file system down: all reads and writes fail until it is mounted again. */
  void shutDown() throws FaultNotInjected {
    requireMounted();
    CommandResult result = LocalProgram.of("perl", "-e", SHUT_DOWN, folder.toString()).run(LIMIT);
    if (!result.succeeded()) {
      throw new FaultNotInjected(folder + " could not be shut down: " + result.output().strip());
    }
  }

  /**
   * Fills all free space of the file system.
   *
   * @return the error of the next write
   */
  String fill() throws FaultNotInjected {
    requireMounted();
    Path filler = folder.resolve(FILLER);
    try (OutputStream out = Files.newOutputStream(filler)) {
      long most = Files.getFileStore(folder).getUsableSpace() / BLOCK * BLOCK;
      // Some space remains, which is then filled block by block.
      CommandResult ignored =
          LocalProgram.of("fallocate", "-l", String.valueOf(most), filler.toString()).run(LIMIT);
      for (long block = 0; block <= most / BLOCK; block++) {
        out.write(new byte[BLOCK]);
      }
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
    throw new FaultNotInjected(folder + " still accepts writes although it should be full");
  }

  /** Accesses the file system while the node is down. */
  interface Access<T> {
    T with(Path folder) throws FaultNotInjected;
  }

  /** Mounts the file system of a node that is down. */
  <T> T whileDown(Access<T> access) throws FaultNotInjected {
    try {
      ran("mount", device(), folder.toString());
      try {
        return access.with(folder);
      } finally {
        unmount();
      }
    } catch (ClusterFailed e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Waits while the file system is busy. A program that another thread starts inherits the files
   * that are open here, and holds them until it is scheduled and closes them. A lazy unmount would
   * not do: it returns before the changes have reached the disk.
   */
  private void unmount() throws ClusterFailed {
    LocalProgram umount = LocalProgram.of("umount", folder.toString()).with("LC_ALL", "C");
    CommandResult[] last = new CommandResult[1];
    Polling.until(
        LIMIT,
        () -> {
          last[0] = umount.run(LIMIT);
          return last[0].succeeded() || !last[0].output().contains("is busy");
        });
    if (!last[0].succeeded()) {
      throw new ClusterFailed(
          "cannot unmount the disk of a node: %s; 'fuser -vm %s' shows the processes that use it"
              .formatted(last[0].output().strip(), folder));
    }
  }

  /** Delays each write until the returned object is closed. */
  public SlowDisk slowDown(long millis) throws FaultNotInjected {
    requireMounted();
    return new SlowDisk(folder, millis);
  }

  /**
   * Returns the loop device of this disk's file, which is in a volume of its own (see {@link
   * #FILE_VOLUME}).
   */
  private String device() throws ClusterFailed {
    Path volume = Objects.requireNonNull(folder.getParent());
    Path image = volume.resolveSibling(volume.getFileName() + FILE_VOLUME);
    return devices(image.resolve(folder.getFileName())).getFirst();
  }

  /** Frees the space that {@link #fill()} has used, if any. */
  void free() throws FaultNotInjected {
    try {
      boolean ignored = Files.deleteIfExists(folder.resolve(FILLER));
    } catch (IOException e) {
      throw new FaultNotInjected(folder + " could not be emptied: " + e.getMessage(), e);
    }
  }

  /** Tries a small write and returns its error; empty if it succeeds. */
  Optional<String> objection() throws FaultNotInjected {
    requireMounted();
    try {
      Files.write(folder.resolve(PROBE), new byte[BLOCK]);
      Files.delete(folder.resolve(PROBE));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void requireMounted() throws FaultNotInjected {
    if (!isMounted()) {
      throw new FaultNotInjected("no disk is mounted at " + folder + " because its node is down");
    }
  }

  boolean isMounted() throws FaultNotInjected {
    try {
      return Files.getFileStore(folder).name().startsWith("/dev/loop");
    } catch (IOException e) {
      throw new FaultNotInjected(folder + ": " + e.getMessage(), e);
    }
  }
}
