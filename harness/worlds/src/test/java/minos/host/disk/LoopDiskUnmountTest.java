package minos.host.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import minos.cluster.FaultNotInjected;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs no engine, but the rights of root that the tests with containers have. */
@Tag("docker")
@DisplayName("The disk of a node that is down")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LoopDiskUnmountTest {
  @Test
  void is_unmounted_once_another_process_has_let_go_of_it(@TempDir Path volumes) throws Exception {
    assumeTrue(LoopDisk.unsupportedReason().isEmpty(), LoopDisk.unsupportedReason()::toString);
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "needs root");
    Path folder = Files.createDirectories(volumes.resolve("n1/data"));
    Path image =
        Files.createDirectories(volumes.resolve("n1" + LoopDisk.IMAGE_VOLUME_SUFFIX + "/data"));
    String unusedDevice = LoopDisk.createFileSystem(image, 16);
    LoopDisk disk = new LoopDisk(folder);

    try {
      Process unusedHolder = disk.withTemporaryMount(LoopDiskUnmountTest::holdForASecond);

      assertFalse(disk.isMounted());
    } finally {
      LocalProgram unmount = LocalProgram.of("umount", folder.toString());
      boolean unused =
          Polling.until(
              Duration.ofSeconds(10),
              () -> !disk.isMounted() || unmount.run(Duration.ofSeconds(5)).succeeded());
      LoopDisk.release(image);
    }
  }

  private static Process holdForASecond(Path folder) throws FaultNotInjected {
    try {
      return LocalProgram.of("sleep", "1").inFolder(folder).start();
    } catch (IOException e) {
      throw new FaultNotInjected("cannot start sleep", e);
    }
  }
}
