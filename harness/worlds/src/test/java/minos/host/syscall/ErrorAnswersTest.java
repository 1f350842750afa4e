package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import minos.cluster.CallPoint;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemCalls;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the scripts, F has 4,000 synced bytes, w writes to it, s_ syncs it, and n notes a result. */
@DisplayName("The disk")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ErrorAnswersTest {
  private static final String FAILED_SYNC = "before 'fsync a after write'; hold 0 ms; failed sync";
  private static final String FUNCTIONS =
      """
      use IO::Handle; use Fcntl;
      open LOG, '>../results'; sub n { syswrite LOG, ($_[0] ? $_[0] + 0 : 'E' . ($! + 0)) . ' ' }
      sub w { syswrite F, $_[0] x $_[1] } sub s_ { F->sync ? 1 : 0 }
      """;

  @TempDir private Path root = Path.of(".");
  private Path data = Path.of(".");

  @BeforeEach
  void needs_seccomp() throws IOException {
    SupervisedScripts.requireSupervisor();
    data = Files.createDirectory(root.resolve("data"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # A second sync succeeds, and writes nothing.
          w 'x', 5000; n s_; n s_                                  | E5 1 | o*4000 0*5000
          # An append saves the page that it shares.
          w 'x', 5000; n s_; w 'y', 10; n s_                       | E5 1 | o*4000 0*4192 x*808 y*10
          # If that would save all, the append waits; here, until a signal ends the script.
          w 'x', 50; n s_; n s_; alarm 1; w 'y', 10; n s_          | E5 1 | o*4000 0*50
          # Correct servers: they write the same bytes again, or cut them off.
          w 'x', 5000; n s_; sysseek F, 4000, 0; w 'x', 5000; n s_ | E5 1 | o*4000 x*5000
          w 'x', 5000; n s_; truncate F, 4000; n s_                | E5 1 | o*4000
          # Linux would report the error to another descriptor, too.
          open G, 'a'; w 'x', 5000; n s_; n(G->sync ? 1 : 0)       | E5 1 | o*4000 x*5000
          # A write that Minos does not see.
          open G, '>&F'; w 'x', 96; n s_; sysseek G, 4000, 0; syswrite G, 'z'; n s_ | E5 1 | o*4000 z x*95
          sysseek F, 0, 0; w 'x', 10; n s_; n s_                   | E5 1 | o*4000
          """)
  void loses_the_pages_of_a_failed_sync_unless_they_are_written_again(
      String calls, String results, String content) throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      assertEquals(results, strike(supervisor, "0", FAILED_SYNC, calls));
      supervisor.stallSyncs(Instant.EPOCH); // copies the readable pages, as before each power loss
      WatchedData.PowerLoss unused = supervisor.dropUnsynced(Optional.empty());

      assertEquals(content, SupervisedScripts.tree(data).get("a"));
    }
  }

  @ParameterizedTest
  @CsvSource({"no space, E28 1", "io error, E5 1"})
  void refuses_a_sync_once_and_loses_nothing_by_that(String answer, String results)
      throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      String fault = "before 'fsync a after write'; hold 0 ms; " + answer;

      assertEquals(results, strike(supervisor, "0", fault, "w 'x', 5000; n s_; n s_"));
      WatchedData.PowerLoss unused = supervisor.dropUnsynced(Optional.empty());

      assertEquals("o*4000 x*5000", SupervisedScripts.tree(data).get("a"));
    }
  }

  @Test
  void pauses_no_server_that_may_be_waiting_in_a_write() throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      assertEquals("E5", strike(supervisor, "0", FAILED_SYNC, "w 'x', 50; n s_"));
      ScriptServer unpausable = new ScriptServer(LocalProgram.of("true").start());

      new SupervisedServer(unpausable, supervisor).pauseAndStall();

      assertTrue(supervisor.isStalled());
    }
  }

  @Test
  void lets_nothing_overwrite_the_pages_of_an_io_error() throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      String fault = "before 'fsync a after write'; hold 0 ms; io error";
      String calls = "w 'x', 9; n s_; sysseek F, 4000, 0; alarm 1; n w 'y', 9";

      assertEquals("E5", strike(supervisor, "0", fault, calls));
      assertEquals("o*4000 x*9", SupervisedScripts.tree(data).get("a"));
    }
  }

  @ParameterizedTest
  @CsvSource({"no space, E28 1 9 1, o*4000 y*9", "full disk, E28 1 E28 1, o*4000"})
  void refuses_one_write_or_also_the_later_ones(String answer, String results, String content)
      throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      String fault = "before 'write a after fsync'; hold 0 ms; " + answer;

      assertEquals(results, strike(supervisor, "0", fault, "n w 'x', 9; n s_; n w 'y', 9; n s_"));
      assertEquals(content, SupervisedScripts.tree(data).get("a"));
    }
  }

  @Test
  void forgives_a_failed_sync_if_the_server_exits() throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      assertEquals("E5", strike(supervisor, "0", FAILED_SYNC, "w 'x', 5000; n s_"));
      SupervisedScripts.succeed(
          supervisor.prepareLaunch(SupervisedScripts.fileCalls(data, "fsync 'a'")));
      WatchedData.PowerLoss unused = supervisor.dropUnsynced(Optional.empty());

      assertEquals("o*4000 x*5000", SupervisedScripts.tree(data).get("a"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          0        | n w 'x', 90; s_; n w 'y', 90; n w 'y', 84; n w 'z', 9 | 90 6 E28 9 | o*4000 x*90 y*6 z*9
          O_APPEND | n w 'x', 90; s_; n w 'y', 90; n w 'y', 84; n w 'z', 9 | 90 6 E28 9 | o*4000 x*90 y*6 z*9
          O_APPEND | n w 'x', 9000; n s_; n s_                             | 96 E28 1   | o*4000 x*96
          """)
  void cuts_a_write_at_the_end_of_a_page_and_is_then_full_once(
      String flags, String calls, String results, String content) throws Exception {
    assumeTrue(HighDescriptors.ARE_SUPPORTED);
    try (ProcessSupervisor supervisor = supervisor()) {
      String fault = "before 'write a after fsync'; hold 0 ms; short write";

      assertEquals(results, strike(supervisor, flags, fault, calls));
      assertEquals(content, SupervisedScripts.tree(data).get("a"));
    }
  }

  @Test
  void keeps_the_first_page_of_a_torn_write() throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      String fault = "before 'write a after fsync'; hold 0 ms; torn write";

      assertEquals("90", strike(supervisor, "O_APPEND", fault, "n w 'x', 90; s_; n w 'y', 90"));
      assertEquals("o*4000 x*90 y*6", SupervisedScripts.tree(data).get("a"));
    }
  }

  /** The loop device fails its writes while the file system below its image is full. */
  @Test
  @Tag("computing") // see PowerLossAgainstRealFileSystemsTest
  void answers_as_a_real_ext4_does() throws IOException {
    assumeTrue(SystemCall.IS_X86 && RealFileSystem.isAvailable("ext4"), "needs root and ext4");
    String trial =
        """
        mkdir below disk; mount -t tmpfs -o size=24m none below
        truncate -s 32M below/image
        mkfs.ext4 -q -b 4096 -E lazy_itable_init=0,lazy_journal_init=0,nodiscard below/image
        mount -o loop below/image disk; perl -e "$1"; umount disk
        mount -o loop below/image disk; cp disk/a data; rm disk/a; perl -e "$2"; umount disk
        """;
    String start = FUNCTIONS.replace(">../results", ">>results") + "open F, '>disk/a';";
    String failsSync =
        """
        w 'o', 4096; s_; system 'sync -f disk; cat /dev/zero >below/filler 2>/dev/null';
        w 'x', 5000; n(s_() + 1); unlink 'below/filler'; n(s_() + 1); w 'y', 10; s_;
        my $how = pack 'L', 2; ioctl F, 0x8004587d, $how or die $!
        """;
    String fillsDisk =
        "system 'fallocate -l 20M disk/b'; 1 while w('x', 1000) == 1000; n(1 + (-s F) % 4096); n w"
            + " 'x', 1";

    SupervisedScripts.succeed(
        LocalProgram.of("unshare", "--mount", "sh", "-ec", trial, "sh")
            .withArguments(start + failsSync, start + fillsDisk)
            .inFolder(root));

    // Each number is one higher: the sync fails and succeeds, and the write ends with a page.
    assertEquals("1 2 1 E28", Files.readString(root.resolve("results")).strip());
    assertEquals("o*4096 0*4096 x*904 y*10", SupervisedScripts.tree(data).get("a"));
  }

  private ProcessSupervisor supervisor() throws IOException {
    return SupervisedScripts.supervisor(data, PowerLossRule.LINUX, false);
  }

  /** Returns the results that the script has noted. */
  private String strike(ProcessSupervisor supervisor, String flags, String fault, String calls)
      throws Exception {
    String start =
        """
        sysopen F, 'a', O_WRONLY | O_CREAT | %s; w 'o', 4000; s_;
        mkdir '../ready'; select undef, undef, undef, 0.01 until -e '../go';
        """
            .formatted(flags);
    LocalProgram script = LocalProgram.of("perl", "-e", FUNCTIONS + start + calls).inFolder(data);
    ScriptServer server = new ScriptServer(supervisor.prepareLaunch(script).start());
    try {
      assertTrue(Polling.until(SupervisedScripts.LIMIT, () -> Files.exists(root.resolve("ready"))));
      SystemCalls striker = new SupervisedServer(server, supervisor).systemCalls();
      // The fault asks whether it is cancelled only once its trap is set.
      assertTrue(striker.awaitCall(CallPoint.parse(fault).orElseThrow(), this::letGo).isPresent());
      striker.injectAtCall();
      assertTrue(server.process().waitFor(SupervisedScripts.LIMIT.toSeconds(), TimeUnit.SECONDS));
      return Files.readString(root.resolve("results")).strip();
    } finally {
      server.kill();
    }
  }

  private boolean letGo() {
    boolean unused = root.resolve("go").toFile().mkdir();
    return false;
  }
}
