package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.cluster.PowerLossRule;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes random calls under a supervisor and on real file systems, and cuts the power of all. For
 * more or other sequences, use {@code -Dsequences=1000 -Dseed=5000}.
 */
// Not beside the long tests: its mount namespaces would keep their loop disks from being unmounted.
@Tag("computing")
@DisplayName("The model of a power loss")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PowerLossAgainstRealFileSystemsTest {
  private static final int SEQUENCES =
      Integer.getInteger("sequences", Boolean.getBoolean("minos.long") ? 150 : 15);
  private static final int FIRST_SEED = Integer.getInteger("seed", 0);
  private static final int CALLS = 10;
  private static final List<String> FILES = List.of("a", "b", "d/c", "n");

  /**
   * Page by page: the kernel keeps a larger write in one unit, which any sync then writes as a
   * whole.
   */
  private static final String SETUP =
      "mkdir 'd'; for (qw(a a b d/c)) { append $_, 'o' x 4096; fsync $_ } commit_journal; ";

  @TempDir private Path root = Path.of(".");

  @Test
  void leaves_only_what_ext4_or_xfs_can_leave_and_nearly_always_what_they_do_leave()
      throws IOException {
    SupervisedScripts.requireSupervisor();
    assumeTrue(
        SystemCall.IS_X86
            && RealFileSystem.isAvailable("ext4")
            && RealFileSystem.isAvailable("xfs"),
        "needs root, loop devices, ext4 and XFS");
    List<String> impossible = new ArrayList<>();
    List<String> rarer = new ArrayList<>();
    RealFileSystem ext4 = new RealFileSystem("ext4", root);
    RealFileSystem xfs = new RealFileSystem("xfs", root);
    List<RealFileSystem> real = List.of(ext4, xfs);
    for (int seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<String> calls =
          IntStream.range(0, CALLS).mapToObj(at -> call(random, (char) ('A' + at))).toList();
      Map<String, String> left = modelled(calls, Optional.empty());
      Map<String, String> onExt4 = ext4.afterPowerLoss(script(calls));
      if (!left.equals(onExt4) && !left.equals(xfs.afterPowerLoss(script(calls)))) {
        (canLeave(real, calls, tree -> withoutPadding(tree).equals(withoutPadding(left)))
                ? rarer
                : impossible)
            .add(
                "%nseed %d: %s%n  model %s%n  ext4  %s"
                    .formatted(seed, String.join("; ", calls), left, onExt4));
      }
      Set<String> torn = modelled(calls, Optional.of(random)).keySet();
      if (!torn.equals(onExt4.keySet())
          && !canLeave(real, calls, tree -> tree.keySet().equals(torn))) {
        impossible.add(
            "%nseed %d, torn: %s%n  model %s".formatted(seed, String.join("; ", calls), torn));
      }
    }
    System.out.printf(
        "%d sequences; impossible: %d %s%nonly after a commit or a write-back: %d %s%n",
        SEQUENCES, impossible.size(), impossible, rarer.size(), rarer);

    assertEquals(List.of(), impossible);
    assertTrue(rarer.size() <= 2 + SEQUENCES / 10, rarer::toString);
  }

  /** ext4 may fill up the last page of a file with zeros, which the model does not. */
  private static String withoutPadding(Map<String, String> tree) {
    return Pattern.compile(" 0\\*(\\d+)(?=[,}])")
        .matcher(tree.toString())
        .replaceAll(zeros -> Integer.parseInt(zeros.group(1)) < 4096 ? "" : zeros.group());
  }

  private static String call(SplittableRandom random, char letter) {
    String file = "'" + pick(random, FILES) + "'";
    String other = "'" + pick(random, FILES) + "'";
    String text = "'%s' x %d".formatted(letter, pick(random, List.of(10, 3000, 4096)));
    int page = 4096 * random.nextInt(2);
    return switch (random.nextInt(20)) {
      case 0, 1, 2 -> "append %s, %s".formatted(file, text);
      case 3 -> "overwrite %s, %d, %s".formatted(file, page, text);
      case 4 -> "replace %s, %s".formatted(file, text);
      case 5 -> "append_dsync %s, %s".formatted(file, text);
      case 6 -> "overwrite_dsync %s, %d, %s".formatted(file, page, text);
      case 7 -> "store mapping(%s), '%s'".formatted(file, letter);
      case 8 -> "msync mapping(%s), 4096".formatted(file);
      case 9 -> "fsync " + file;
      case 10 -> "fdatasync " + file;
      case 11 -> pick(random, List.of("fsync '.'", "fsync 'd'"));
      case 12, 13 -> "rename %s, %s".formatted(file, other);
      case 14 -> "unlink " + file;
      case 15 -> "link %s, %s".formatted(file, other);
      case 16 -> "truncate %s, %d".formatted(file, pick(random, List.of(0, 4096, 16384)));
      case 17 -> "allocate %s, 16384".formatted(file);
      case 18 -> pick(random, List.of("mkdir 'e'", "rename 'd', 'e'", "rmdir 'd'", "mkdir 'd'"));
      default -> "commit_journal";
    };
  }

  private static <T> T pick(SplittableRandom random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static String script(List<String> calls) {
    return SETUP + String.join("; ", calls);
  }

  private Map<String, String> modelled(List<String> calls, Optional<SplittableRandom> tears)
      throws IOException {
    Path data = Files.createDirectory(Files.createTempDirectory(root, "").resolve("data"));
    try (ProcessSupervisor supervisor =
        SupervisedScripts.supervisor(data, PowerLossRule.LINUX, false)) {
      SupervisedScripts.succeed(
          supervisor.prepareLaunch(SupervisedScripts.fileCalls(data, script(calls))));
      assertEquals(Optional.empty(), supervisor.dropUnsynced(tears).sparedReason());
    }
    return SupervisedScripts.tree(data);
  }

  /**
   * Tries, after each call, what the kernel may do by itself: commit the journal, or write a file
   * back.
   */
  private static boolean canLeave(
      List<RealFileSystem> real, List<String> calls, Predicate<Map<String, String>> wanted)
      throws IOException {
    List<String> events = new ArrayList<>(List.of("commit_journal"));
    FILES.forEach(file -> events.add("write_back '" + file + "'"));
    for (String event : events) {
      for (RealFileSystem system : real) {
        for (int at = calls.size(); at >= 0; at--) {
          List<String> withEvent = new ArrayList<>(calls);
          withEvent.add(at, event);
          if (wanted.test(system.afterPowerLoss(script(withEvent)))) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
