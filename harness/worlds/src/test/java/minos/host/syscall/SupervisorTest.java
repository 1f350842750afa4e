package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.PowerLossRule;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A supervisor")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SupervisorTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @TempDir private Path root = Path.of(".");
  private Path data = Path.of(".");

  @BeforeEach
  void needs_seccomp() throws IOException {
    SupervisedScripts.requireSupervisor();
    data = Files.createDirectory(root.resolve("data"));
  }

  private ProcessSupervisor supervisor() throws IOException {
    return SupervisedScripts.supervisor(data, PowerLossRule.LINUX, false);
  }

  private LocalProgram script(ProcessSupervisor supervisor, String text) throws IOException {
    return supervisor.prepareLaunch(LocalProgram.of("sh", "-ec", text).inFolder(data));
  }

  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(data)) {
      for (Path file : all.toList()) {
        files.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return files;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          printf 1 >a | {}
          printf 1 >a; sync . | {a=}
          printf 1 >a; sync a .; printf 2 >>a | {a=1}
          printf 1 >a; sync a .; printf 2 >new; sync new; mv new a | {a=1, new=2}
          printf 1 >a; sync a .; printf 2 >new; mv new a; sync . | {a=}
          printf 1 >a; sync a .; rm a | {a=1}
          printf 1 >a; sync a .; printf 2 >a | {a=1}
          ln -s "$PWD" ../link; cd /; printf 1 >"$OLDPWD/../link/a"; cd "$OLDPWD"; sync . | {a=}
          printf 1 >../x; dd if=../x of=a oflag=dsync; sync . | {a=1}
          printf 1 >../x; exec 7>a; dd if=../x of=/proc/self/fd/7 oflag=dsync; sync . | {a=1}
          printf 1 >../x; exec 7>a; dd if=../x of=/dev/fd/7 oflag=dsync; sync . | {a=1}
          """)
  void knows_what_unchanged_programs_have_synced(String script, String survives)
      throws IOException {
    try (ProcessSupervisor supervisor = supervisor()) {
      CommandResult result = script(supervisor, script).run(LIMIT);
      WatchedData.PowerLoss unused = supervisor.dropUnsynced(Optional.empty());

      assertTrue(result.succeeded(), result.output());
      assertEquals(survives, files().toString());
    }
  }

  /** w writes and syncs the file a, and d syncs its folder through the lowest free descriptor. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          d; w for 1..9 | {a=111111111}
          d; w for 1..9; select undef, undef, undef, 0.15; syswrite F, 2 | {a=111111111}
          w for 1..9; rename "a", "b"; d; syswrite F, 2 | {b=111111111}
          w for 1..9; close F; open F, ">b"; syswrite F, 2; d | {a=111111111, b=}
          syswrite F, 1; open G, "a"; G->sync for 1..9; close G; d | {a=1}
          """)
  void misses_none_of_many_quick_syncs(String steps, String survives) throws IOException {
    String start =
        "open F, q(>a); sub w { syswrite F, 1; F->sync } sub d { open D, q(.); D->sync }";
    knows_what_unchanged_programs_have_synced(
        "perl -MIO::Handle -e '%s %s'".formatted(start, steps), survives);
  }

  @Test
  void loses_a_write_that_it_has_not_seen_long_after_quick_syncs() throws IOException {
    misses_none_of_many_quick_syncs(
        "d; open G, q(>&F); w for 1..9; sleep 2; syswrite G, 2", "{a=111111111}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          open(F, '>a'), open(G, '>b'), print fileno F, ' ', fileno G ; 768 769
          open(F, '>../outside'), print 0 + (fileno(F) < 768)         ; 1
          close(STDIN), open(F, '>a'), print fileno F                 ; 0
          umask(077), open(F, '>a'), printf '%o', (stat F)[2] & 0777  ; 600
          umask(0), open(F, '>a'), printf '%o', (stat F)[2] & 0777    ; 666
          open(F, '>a'), sysopen(G, 'a', 0301), print 0 + $!          ; 17
          open(F, '>' . chr 255), print -e chr 255, unlink chr 255    ; 11
          open(F, '>a'), exec 'ls /proc/self/fd | grep -c 768'        ; 0
          """)
  void opens_data_files_as_the_kernel_would_but_with_high_numbers(String perl, String output)
      throws IOException {
    assumeTrue(HighDescriptors.ARE_SUPPORTED);
    try (ProcessSupervisor supervisor = supervisor()) {
      LocalProgram program =
          supervisor.prepareLaunch(LocalProgram.of("perl", "-e", perl).inFolder(data));

      assertEquals(output, program.run(LIMIT).output().strip());
    }
  }

  @Test
  void opens_a_file_for_a_program_that_may_have_only_few() throws IOException {
    try (ProcessSupervisor supervisor = supervisor()) {
      assertEquals(
          new CommandResult(0, "1"),
          script(supervisor, "ulimit -n 64; printf 1 >a; cat a").run(LIMIT));
    }
  }

  @Test
  void sees_writes_through_a_copied_descriptor_after_a_restart() throws IOException {
    assumeTrue(HighDescriptors.ARE_SUPPORTED);
    String overwrite = "perl -e 'open F, \">a\"; open G, \">&F\"; syswrite G, 123; truncate G, 1'";
    try (ProcessSupervisor supervisor = supervisor()) {
      assertTrue(script(supervisor, overwrite).run(LIMIT).succeeded());
      assertEquals(1, supervisor.estimateWrittenBytes());

      assertTrue(script(supervisor, overwrite).run(LIMIT).succeeded());
      assertEquals(3, supervisor.estimateWrittenBytes());
    }
  }

  @Test
  void takes_an_msync_for_the_mapped_file_only() throws IOException {
    assumeTrue(SystemCall.IS_X86);
    String msync = "open F, \"+<a\"; syscall 26, syscall(9, 0, 1, 3, 1, fileno F, 0), 1, 4";
    try (ProcessSupervisor supervisor = supervisor()) {
      assertTrue(
          script(supervisor, "printf 1 >a; printf 2 >b; sync .; perl -e '" + msync + "'")
              .run(LIMIT)
              .succeeded());
      WatchedData.PowerLoss unused = supervisor.dropUnsynced(Optional.empty());

      assertEquals("{a=1, b=}", files().toString());
    }
  }

  @Test
  void passes_on_the_exit_code_and_the_environment() throws IOException {
    try (ProcessSupervisor supervisor = supervisor()) {
      assertEquals(
          new CommandResult(7, "none\n"),
          script(supervisor, "echo ${PERL_BADLANG:-none}; exit 7").run(LIMIT));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, {new=1}", "true, {a=1}"})
  void holds_a_thread_before_or_after_a_call_until_it_is_let_go(boolean isAfter, String meanwhile)
      throws Exception {
    try (ProcessSupervisor supervisor = supervisor()) {
      CallTrap trap =
          supervisor.setTrap(
              new CallPoint(
                  "rename new after write",
                  isAfter,
                  0,
                  CallPoint.Action.KILL,
                  CallPoint.Timing.NOW));
      Process process =
          supervisor
              .prepareLaunch(
                  LocalProgram.of(
                          "perl",
                          "-e",
                          "open F, '>new'; syswrite F, 1; rename 'new', 'a'; syswrite F, 2")
                      .inFolder(data))
              .start();
      try {
        assertTrue(trap.held.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertEquals(meanwhile, files().toString());
        supervisor.removeTrap(trap, CallTrap::release);
        assertEquals(0, process.waitFor());
        assertEquals("{a=12}", files().toString());
      } finally {
        process.destroyForcibly();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"true, false, No space left", "false, true, Input/output error"})
  void fails_calls_on_the_data_only(boolean isFull, boolean failsSync, String error)
      throws IOException {
    try (ProcessSupervisor supervisor = supervisor()) {
      supervisor.setDiskRule(new ProcessSupervisor.DiskRule(0, isFull, failsSync));
      CommandResult result =
          script(
                  supervisor,
                  "export LC_ALL=C; printf 1 >../x; sync ../x; echo outside; cp ../x a; sync a")
              .run(LIMIT);

      assertTrue(
          result.output().startsWith("outside") && result.output().contains(error),
          result.output());
      assertEquals(1, supervisor.report().failed());
    }
  }
}
