package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import minos.cluster.CallPoint;
import minos.cluster.Node;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A fault at a system call")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CallFaultInjectorTest {
  @TempDir private Path root = Path.of(".");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "hold 0 ms; kill | GONE | {new=x} | {new=x}",
        "hold 0 ms; fail | GONE | {new=x} | {new=x}",
        "hold 60000 ms; go on | RUNNING | {new=x} | {a=x}"
      })
  void kills_or_holds_the_server_before_that_call(
      String action, Node.State state, String meanwhile, String afterRelease) throws Exception {
    SupervisedScripts.requireSupervisor();
    Path data = Files.createDirectory(root.resolve("data"));
    String calls = "until (-e '../end') { unlink 'a'; append 'new', 'x'; rename 'new', 'a' }";
    try (ProcessSupervisor supervisor =
        SupervisedScripts.supervisor(data, PowerLossRule.LINUX, false)) {
      ScriptServer server =
          new ScriptServer(
              supervisor.prepareLaunch(SupervisedScripts.fileCalls(data, calls)).start());
      try {
        SystemCalls striker = new SupervisedServer(server, supervisor).systemCalls();
        assertEquals(
            Optional.empty(),
            striker.awaitCall(
                CallPoint.parse("armed; before 'link x'; " + action).orElseThrow(), () -> true),
            "disarmed");
        assertEquals(
            "new",
            striker
                .awaitCall(
                    CallPoint.parse("armed; before 'rename new after write'; " + action)
                        .orElseThrow(),
                    () -> false)
                .orElseThrow()
                .file());
        Files.createFile(root.resolve("end"));
        striker.injectAtCall();
        assertEquals(state.isGone(), server.process().waitFor(200, TimeUnit.MILLISECONDS));
        assertEquals(meanwhile, SupervisedScripts.tree(data).toString());
        striker.release();
        server.process().waitFor();
        assertEquals(afterRelease, SupervisedScripts.tree(data).toString());
      } finally {
        server.kill();
      }
    }
  }
}
