package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cluster.PowerLossRule;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.text.BundledText;

/** What the tests of supervisors share. */
final class SupervisedScripts {
  static final Duration LIMIT = Duration.ofSeconds(30);

  private static final String FILE_CALLS =
      BundledText.read(SupervisedScripts.class, "file-calls.pl");

  private SupervisedScripts() {}

  /**
   * Skips a test where no supervisor works, unless CI has found that the kernel has what it needs.
   */
  static void requireSupervisor() {
    Optional<String> obstacle = SupervisorProbe.local().whyCannotWatchFileCalls();
    if ("true".equals(System.getenv("MINOS_REQUIRE_SUPERVISOR"))) {
      assertEquals(Optional.empty(), obstacle);
    }
    assumeTrue(obstacle.isEmpty(), obstacle::toString);
  }

  static ProcessSupervisor supervisor(Path data, PowerLossRule rule, boolean allowsAsynchronousIo)
      throws IOException {
    return new ProcessSupervisor(
        data,
        data.resolveSibling("own"),
        new ProcessSupervisor.WatchOptions(
            WatchedCalls.DATA_WRITES,
            rule,
            allowsAsynchronousIo,
            Optional.empty(),
            any -> false,
            new SyscallStatistics()));
  }

  /** A program in Perl that may use the functions of {@code file-calls.pl}. */
  static LocalProgram fileCalls(Path folder, String calls) {
    return LocalProgram.of("perl", "-e", FILE_CALLS + calls).inFolder(folder);
  }

  static void succeed(LocalProgram program) {
    CommandResult result = program.run(LIMIT);
    assertTrue(result.succeeded(), result.output());
  }

  /** The content of each file, as in {@code x*4096 0*10}, and {@code /} for a folder. */
  static Map<String, String> tree(Path folder) throws IOException {
    Map<String, String> tree = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.skip(1).filter(it -> !it.endsWith("commit")).toList()) {
        tree.put(
            folder.relativize(file).toString(),
            Files.isDirectory(file) ? "/" : runs(Files.readAllBytes(file)));
      }
    }
    return tree;
  }

  private static String runs(byte[] bytes) {
    List<String> runs = new ArrayList<>();
    int start = 0;
    for (int at = 1; at <= bytes.length; at++) {
      if (at == bytes.length || bytes[at] != bytes[start]) {
        runs.add(
            (bytes[start] == 0 ? '0' : (char) bytes[start])
                + (at - start == 1 ? "" : "*" + (at - start)));
        start = at;
      }
    }
    return String.join(" ", runs);
  }
}
