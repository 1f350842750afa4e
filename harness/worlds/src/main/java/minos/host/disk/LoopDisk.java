package minos.host.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
 * One node's private file system, backed by a file on the Docker host. Faults can fill it, or shut
 * it down to lose all unsynced writes. Neither fault needs the server's help. Docker mounts the
 * file system only while the node's container runs.
 *
 * @param folder the mount point on the Docker host
 */
public record LoopDisk(Path folder) {
  /** The name suffix of the volume that holds the disk image. */
  public static final String IMAGE_VOLUME_SUFFIX = "-disk";

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);
  private static final String IMAGE_FILE = "disk.img";
  private static final String FILLER_FILE = ".minos-filler";
  static final String PROBE_FILE = ".minos-probe";
  private static final int BLOCK_BYTES = 4096;
  private static final List<String> REQUIRED_PROGRAMS =
      List.of("losetup", "mkfs.ext4", "debugfs", "fallocate", "perl");

  /**
   * Perl that shuts the file system down without flushing its journal. 0x8004587d is
   * EXT4_IOC_SHUTDOWN, and 2 is NOLOGFLUSH.
   */
  private static final String SHUTDOWN_SCRIPT =
      "open(my $disk, '<', $ARGV[0]) or die \"$!\"; my $how = pack('L', 2);"
          + " ioctl($disk, 0x8004587d, $how) or die \"$!\"";

  /** Why this machine does not support loop disks, in one line; empty if it does. */
  public static Optional<String> unsupportedReason() {
    for (String program : REQUIRED_PROGRAMS) {
      if (LocalProgram.find(program).isEmpty()) {
        return Optional.of("this machine has no program " + program);
      }
    }
    return Files.exists(Path.of("/dev/loop-control"))
        ? Optional.empty()
        : Optional.of("the kernel of this machine has no loop devices");
  }

  /**
   * Creates an empty file system.
   *
   * @param imageFolder the folder for the disk image
   * @return the device to mount
   */
  public static String createFileSystem(Path imageFolder, int megabytes) throws ClusterFailed {
    String image = imageFolder.resolve(IMAGE_FILE).toString();
    runOrFail("truncate", "-s", megabytes + "M", image);
    runOrFail("mkfs.ext4", "-q", "-m", "0", image); // -m 0: reserve no blocks for root
    // Some stores need an empty folder, and Docker chowns only empty volumes to the store's user.
    runOrFail("debugfs", "-w", "-R", "rmdir lost+found", image);
    return runOrFail("losetup", "--find", "--show", image).strip();
  }

  /** Whether Minos wrote this file, to fill the disk or to test a write. */
  static boolean isMinosFile(Path file) {
    return file.endsWith(FILLER_FILE) || file.endsWith(PROBE_FILE);
  }

  /** Releases the loop device of the disk image in a folder, if there is one. */
  public static void release(Path imageFolder) throws ClusterFailed {
    for (String device : devices(imageFolder)) {
      runOrFail("losetup", "-d", device);
    }
  }

  /** The loop devices of the disk image in a folder, such as {@code /dev/loop3}. */
  private static List<String> devices(Path imageFolder) throws ClusterFailed {
    return runOrFail("losetup", "-j", imageFolder.resolve(IMAGE_FILE).toString())
        .lines()
        .map(line -> line.substring(0, line.indexOf(':')))
        .toList();
  }

  private static String runOrFail(String... command) throws ClusterFailed {
    CommandResult result = LocalProgram.of(command).run(COMMAND_TIMEOUT);
    if (!result.succeeded()) {
      throw new ClusterFailed(
          "cannot prepare the disk of a node: %s: %s"
              .formatted(String.join(" ", command), result.output().strip()));
    }
    return result.output();
  }

  /** Shuts the file system down: all reads and writes fail until it is mounted again. */
  void shutDown() throws FaultNotInjected {
    requireMounted();
    CommandResult result =
        LocalProgram.of("perl", "-e", SHUTDOWN_SCRIPT, folder.toString()).run(COMMAND_TIMEOUT);
    if (!result.succeeded()) {
      throw new FaultNotInjected(folder + " could not be shut down: " + result.output().strip());
    }
  }

  /**
   * Fills all free space of the file system.
   *
   * @return the error message of the write that found the disk full
   */
  String fill() throws FaultNotInjected {
    requireMounted();
    Path filler = folder.resolve(FILLER_FILE);
    try (OutputStream out =
        Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      long freeBlocks = Files.getFileStore(folder).getUsableSpace() / BLOCK_BYTES;
      long freeBytes = freeBlocks * BLOCK_BYTES;
      // fallocate leaves a little space; the loop below fills it.
      CommandResult ignored =
          LocalProgram.of("fallocate", "-l", String.valueOf(freeBytes), filler.toString())
              .run(COMMAND_TIMEOUT);
      // The server may free space meanwhile, so only the size of the disk is a limit.
      long allBlocks = Files.getFileStore(folder).getTotalSpace() / BLOCK_BYTES;
      for (long block = 0; block <= allBlocks; block++) {
        out.write(new byte[BLOCK_BYTES]);
      }
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
    throw new FaultNotInjected(folder + " still accepts writes although it should be full");
  }

  /** Accesses the file system while the node is down. */
  interface MountedAction<T> {
    T apply(Path folder) throws FaultNotInjected;
  }

  /** Mounts the file system of a node that is down, runs the action on it, and unmounts it. */
  <T> T withTemporaryMount(MountedAction<T> action) throws FaultNotInjected {
    try {
      runOrFail("mount", device(), folder.toString());
      try {
        return action.apply(folder);
      } finally {
        unmount();
      }
    } catch (ClusterFailed e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Unmounts the file system, retrying while it is busy. It can be busy because a child process
   * forked by another thread briefly inherits our open files. A lazy unmount would return before
   * the changes reach the disk.
   */
  private void unmount() throws ClusterFailed {
    LocalProgram umount =
        LocalProgram.of("umount", folder.toString()).withEnvironment("LC_ALL", "C");
    CommandResult result =
        Polling.lastResult(
            COMMAND_TIMEOUT,
            () -> umount.run(COMMAND_TIMEOUT),
            it -> it.succeeded() || !it.output().contains("is busy"));
    if (!result.succeeded()) {
      throw new ClusterFailed(
          "cannot unmount the disk of a node: %s; 'fuser -vm %s' shows the processes that use it"
              .formatted(result.output().strip(), folder));
    }
  }

  /** Delays each write until the returned object is closed. */
  public SlowDisk slowDown(long millis) throws FaultNotInjected {
    requireMounted();
    return new SlowDisk(folder, millis);
  }

  /**
   * Returns the loop device of the disk image, which has a separate volume (see {@link
   * #IMAGE_VOLUME_SUFFIX}).
   */
  private String device() throws ClusterFailed {
    // The disk mounted at volumes/NAME/_data has its image in volumes/NAME-disk/_data.
    Path volume = Objects.requireNonNull(folder.getParent());
    Path imageVolume = volume.resolveSibling(volume.getFileName() + IMAGE_VOLUME_SUFFIX);
    return devices(imageVolume.resolve(folder.getFileName())).getFirst();
  }

  /** Frees the space that {@link #fill()} has used, if any. */
  void removeFiller() throws FaultNotInjected {
    try {
      boolean ignored = Files.deleteIfExists(folder.resolve(FILLER_FILE));
    } catch (IOException e) {
      throw new FaultNotInjected(folder + " could not be emptied: " + e.getMessage(), e);
    }
  }

  /** Tries a small write and returns its error; empty if it succeeds. */
  Optional<String> probeWriteError() throws FaultNotInjected {
    requireMounted();
    try {
      Files.write(folder.resolve(PROBE_FILE), new byte[BLOCK_BYTES]);
      Files.delete(folder.resolve(PROBE_FILE));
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
