package minos.host.syscall;

import static minos.host.syscall.SupervisedScripts.succeed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import minos.local.LocalProgram;

/** A file system on a loop device, whose power can be cut. */
final class RealFileSystem implements AutoCloseable {
  /** FS_IOC_SHUTDOWN without a flush of the journal. */
  private static final String CUT_POWER =
      "; my $how = pack 'L', 2; with('.', O_RDONLY, sub { ioctl $_[0], 0x8004587d, $how }) or die"
          + " $!";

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
    mount();
  }

  static boolean isAvailable(String type) throws IOException {
    return System.getProperty("user.name").equals("root")
        && Files.isWritable(Path.of("/dev/loop-control"))
        && LocalProgram.find("mkfs." + type).isPresent()
        && Files.readString(Path.of("/proc/filesystems")).contains(type);
  }

  /** Without auto_da_alloc, ext4 writes nothing early to help programs that forget a sync. */
  private void mount() {
    String options = type.equals("ext4") ? "loop,noauto_da_alloc,noinit_itable" : "loop";
    succeed(LocalProgram.of("mount", "-o", options, image.toString(), mountPoint.toString()));
  }

  /** What is left of these calls, in a new folder. */
  Map<String, String> afterPowerLoss(String calls) throws IOException {
    Path folder = Files.createDirectory(mountPoint.resolve(String.valueOf(trials++)));
    succeed(SupervisedScripts.fileCalls(folder, calls + CUT_POWER));
    close();
    mount();
    return SupervisedScripts.tree(folder);
  }

  @Override
  public void close() {
    succeed(LocalProgram.of("umount", mountPoint.toString()));
  }
}
