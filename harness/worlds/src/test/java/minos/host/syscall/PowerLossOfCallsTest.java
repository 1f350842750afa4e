package minos.host.syscall;

import static minos.host.syscall.SupervisedScripts.fileCalls;
import static minos.host.syscall.SupervisedScripts.succeed;
import static minos.host.syscall.SupervisedScripts.supervisor;
import static minos.host.syscall.SupervisedScripts.tree;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemCalls.Spared;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A power loss after real system calls")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PowerLossOfCallsTest {
  @TempDir private Path root = Path.of(".");
  private Path data = Path.of(".");

  @BeforeEach
  void has_a_durable_file_of_two_pages() throws IOException {
    SupervisedScripts.requireSupervisor();
    assumeTrue(SystemCall.IS_X86);
    data = Files.createDirectory(root.resolve("data"));
    Files.writeString(data.resolve("a"), "o".repeat(8192));
  }

  private WatchedData.PowerLoss lossAfter(ProcessSupervisor supervisor, String calls)
      throws IOException {
    succeed(supervisor.prepareLaunch(fileCalls(data, calls)));
    return supervisor.dropUnsynced(Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # A sync covers what it names.
          overwrite 'a', 0, 'x' | {a=o*8192}
          overwrite 'a', 4096, 'x'; overwrite_dsync 'a', 0, 'y' | {a=y o*8191}
          append 'a', 'p' x 99999; fsync 'a'; overwrite 'a', 90000, 'x' | {a=o*8192 p*99999}
          append_dsync 'a', 'x'; append 'a', 'y' | {a=o*8192 x}
          store mapping('a'), 'x' | {a=o*8192}
          my $m = mapping 'a'; store $m, 'x'; store $m + 4096, 'y'; msync $m + 4096, 1 | {a=o*4096 y o*4095}
          my $v = pack 'pQpQ', 'x', 1, 'y', 1; with 'a', O_WRONLY, sub { syscall 328, fileno $_[0], $v, 2, 8192, 0, 2 } | {a=o*8192 x y}
          # Names and sizes share one journal.
          append 'b', 'x'; fdatasync 'b' | {a=o*8192, b=x}
          append 'b', 'x'; fsync 'b'; rename 'b', 'a' | {a=o*8192, b=x}
          unlink 'a'; append 'b', 'x'; fsync 'b' | {b=x}
          append 'b', 'x'; fsync 'b'; rename 'b', 'c'; truncate 'a', 0 | {a=o*8192, b=x}
          mkdir 'd'; fsync '.'; unlink 'a'; fsync 'd' | {a=o*8192, d=/}
          mkdir 'd'; rename 'a', 'd/a'; rename 'd', 'e' | {a=o*8192}
          mkdir 'd'; rename 'a', 'd/a'; fsync 'd'; unlink 'd/a'; rmdir 'd'; mkdir 'd'; fsync '.' | {d=/}
          mkdir 'd'; rename 'a', 'd/a'; fsync 'd'; unlink 'd/a'; rmdir 'd' | {d=/, d/a=o*8192}
          append '../b', 'x'; fsync '../b'; rename '../b', 'a'; fsync '.' | {a=x}
          symlink 'a', 'b' | {a=o*8192}
          # Calls that fail change nothing.
          append 'a', 'x'; unlink 'a/b/c' | {a=o*8192}
          put 'a', O_CREAT + O_EXCL + O_TRUNC, 0, 'x'; commit_journal | {a=o*8192}
          syscall 425, 0, 0; $! == 38 or die; append 'a', 'x' | {a=o*8192}
          # A call that cannot be read may have synced only what came before it.
          append 'a', 'x'; syscall 87, 1; append 'a', 'y' | {a=o*8192 x}
          """)
  void leaves_what_was_synced(String calls, String survives) throws IOException {
    try (ProcessSupervisor supervisor = supervisor(data, PowerLossRule.LINUX, false)) {
      assertEquals(Optional.empty(), lossAfter(supervisor, calls).sparedReason());
      assertEquals(survives, tree(data).toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          syscall 425, 0, 0; replace 'a', 'x' | ASYNCHRONOUS_IO
          replace 'a', 'x'; syscall 87, 1 | UNREADABLE_CALLS
          append '../b', 'x'; rename '../b', 'a'; fsync '.' | MOVED_IN_FILE
          """)
  void says_what_it_had_to_spare(String calls, Spared spared) throws IOException {
    try (ProcessSupervisor supervisor = supervisor(data, PowerLossRule.LINUX, true)) {
      assertEquals(Optional.of(spared), lossAfter(supervisor, calls).sparedReason());
      assertEquals(Set.of(spared), supervisor.kindCounts().spared());
      assertEquals("{a=x}", tree(data).toString());
    }
  }

  @Test
  void follows_the_copy_of_a_synchronous_descriptor_from_the_next_start_on() throws IOException {
    assumeTrue(HighDescriptors.ARE_SUPPORTED);
    String calls =
        "with 'a', O_WRONLY + O_APPEND + 0x1000, sub { open my $copy, '>>&', $_[0]; syswrite $copy,"
            + " 'x' }; append 'a', 'y'";
    try (ProcessSupervisor supervisor = supervisor(data, PowerLossRule.LINUX, false)) {
      assertEquals(
          Optional.of(Spared.UNSEEN_SYNCHRONOUS_WRITES),
          lossAfter(supervisor, calls).sparedReason());
      assertEquals(Optional.empty(), lossAfter(supervisor, calls).sparedReason());
      assertEquals("{a=o*8192 x y x}", tree(data).toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          append 'b', 'x'; fsync 'b' | {a=o*8192} | true
          append 'b', 'x' | {a=o*8192} | false
          mkdir 'd'; rename 'a', 'd/a'; unlink 'd/a'; rmdir 'd'; mkdir 'd'; fsync '.' | {d=/} | false
          """)
  void follows_posix_on_request(String calls, String survives, boolean isOnlyPosix)
      throws IOException {
    try (ProcessSupervisor supervisor = supervisor(data, PowerLossRule.POSIX, false)) {
      assertEquals(isOnlyPosix, lossAfter(supervisor, calls).lostData().isPosixOnly());
      assertEquals(survives, tree(data).toString());
    }
  }
}
