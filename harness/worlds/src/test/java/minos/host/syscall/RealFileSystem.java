package minos.host.syscall;

import static minos.host.syscall.SupervisedScripts.succeed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import minos.local.LocalProgram;

/** A file system on a loop device, whose power can be cut. */
final class RealFileSystem {
  /** FS_IOC_SHUTDOWN without a flush of the journal. */
  private static final String CUT_POWER =
      "; my $how = pack 'L', 2; with('.', O_RDONLY, sub { ioctl $_[0], 0x8004587d, $how }) or die"
          + " $!";

  /**
   * Gets the options of mount, the image, the mount point, a folder for the result, and a command.
   */
  private static final String TRIAL =
      """
      options=$1 image=$2 disk=$3 result=$4 folder=$3/${4##*/}
      shift 4
      mount -o "$options" "$image" "$disk"
      mkdir "$folder"
      (cd "$folder" && "$@")
      umount "$disk"
      mount -o "$options" "$image" "$disk"
      cp -r "$folder" "$result"
      umount "$disk"
      """;

  private final String type;
  private final Path image;
  private final Path mountPoint;
  private int trials;

  RealFileSystem(String type, Path folder) throws IOException {
    this.type = type;
    this.image = folder.resolve(type + ".img");
    this.mountPoint = Files.createDirectory(folder.resolve(type));
    succeed(LocalProgram.of("truncate", "-s", "1G", image.toString()));
    succeed(LocalProgram.of("mkfs." + type, "-q", image.toString()));
  }

  static boolean isAvailable(String type) throws IOException {
    return System.getProperty("user.name").equals("root")
        && Files.isWritable(Path.of("/dev/loop-control"))
        && LocalProgram.find("mkfs." + type).isPresent()
        && Files.readString(Path.of("/proc/filesystems")).contains(type);
  }

  /**
   * What is left of these calls, in a new folder. The mounts have a namespace of their own: a
   * container that starts meanwhile would inherit them, and keep the file system from recovering.
   */
  Map<String, String> afterPowerLoss(String calls) throws IOException {
    // Without auto_da_alloc, ext4 writes nothing early to help programs that forget a sync.
    String options = type.equals("ext4") ? "loop,noauto_da_alloc,noinit_itable" : "loop";
    Path result = image.resolveSibling(type + "-" + trials++);
    succeed(
        LocalProgram.of("unshare", "--mount", "sh", "-ec", TRIAL, "sh", options)
            .withArguments(image.toString(), mountPoint.toString(), result.toString())
            .withArguments(
                SupervisedScripts.fileCalls(mountPoint, calls + CUT_POWER).commandLine()));
    return SupervisedScripts.tree(result);
  }
}
