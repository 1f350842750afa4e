package minos.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import minos.host.syscall.CoreLimit;

/**
 * Collects the core dump of a server, if the kernel writes core dumps to the program's working
 * folder.
 */
final class CoreDumps {
  private static final Path CORE_PATTERN = Path.of("/proc/sys/kernel/core_pattern");

  /**
   * The exit codes (128 + the signal) after SIGQUIT, SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and
   * SIGSEGV.
   */
  private static final Set<Integer> DUMPING_EXIT_CODES = Set.of(131, 132, 133, 134, 135, 136, 139);

  private CoreDumps() {}

  /**
   * Moves the process's core dump, if any, to {@code target}. Never overwrites an earlier dump.
   *
   * @return a future that completes at exit, with true if a dump was saved
   */
  static CompletableFuture<Boolean> collect(Process process, Path workingFolder, Path target) {
    // If the user has a file named core there, do not enable dumps: they would overwrite it.
    if (!kernelDumpsToWorkingFolder() || Files.exists(workingFolder.resolve("core"))) {
      return CompletableFuture.completedFuture(false);
    }
    CoreLimit.raise(process.pid());
    return process
        .onExit()
        .thenApply(ended ->
            DUMPING_EXIT_CODES.contains(ended.exitValue())
                && (move(workingFolder.resolve("core." + ended.pid()), target)
                    || move(workingFolder.resolve("core"), target)));
  }

  private static boolean kernelDumpsToWorkingFolder() {
    try (BufferedReader pattern = Files.newBufferedReader(CORE_PATTERN)) {
      return List.of("core", "core.%p").contains(String.valueOf(pattern.readLine()));
    } catch (IOException e) {
      return false; // not Linux
    }
  }

  private static boolean move(Path core, Path target) {
    if (!Files.isRegularFile(core)) {
      return false;
    }
    try {
      Files.move(core, target);
      return true;
    } catch (IOException e) {
      // Usually an earlier dump is at the target; discard this one.
      boolean unused = core.toFile().delete();
      return false;
    }
  }
}
