package minos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import minos.cluster.ClusterFailed;
import minos.cluster.Node.State;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A node that is started again")
@DisplayNameGeneration(ReplaceUnderscores.class)
@DisabledOnOs(OS.WINDOWS)
class ProcessNodeTest {
  @TempDir private Path folder = Path.of(".");
  private @Nullable ClusterPrograms cluster;

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void still_reports_that_its_program_had_ended_by_itself() throws Exception {
    Path second = folder.resolve("second");
    ProcessNode node =
        node(
            "[ -e %1$s ] && exec sleep 60; touch %1$s; echo out of range; exit 3"
                .formatted(second));
    node.start();
    assertTrue(Polling.until(Duration.ofSeconds(10), () -> node.state() == State.GONE));

    node.start();

    assertEquals(
        Optional.of("n1 exited with code 3; last output: out of range; Minos started it again"),
        node.diagnosis());
    node.close();
  }

  @Test
  void reports_nothing_if_a_fault_had_killed_its_program() throws Exception {
    ProcessNode node = node("sleep 60");
    node.start();
    node.kill();

    node.start();

    assertEquals(Optional.empty(), node.diagnosis());
    node.close();
  }

  @Test
  void does_not_excuse_a_crash_with_the_output_of_an_earlier_start() throws Exception {
    ProcessNode node = node("[ -e second ] && exit 4; touch second; echo no quorum >&2; exit 3");
    node.expectExits(Pattern.compile("no quorum"));
    node.start();
    assertTrue(Polling.until(Duration.ofSeconds(10), () -> node.state() == State.GONE));
    assertEquals(Optional.empty(), node.diagnosis());

    node.start();
    assertTrue(Polling.until(Duration.ofSeconds(10), () -> node.state() == State.GONE));

    assertEquals(
        Optional.of("n1 exited with code 4 after a restart without any output"), node.diagnosis());
    node.close();
  }

  /** A node whose program is this shell script, which is ready at once. */
  private ProcessNode node(String script) throws ClusterFailed {
    cluster =
        new ClusterPrograms(
            List.of("n1"), Optional.empty(), ClusterPrograms.createFolder(), new RealTime()) {
          @Override
          protected RunningProgram launch(String node, ProtocolViolations violations)
              throws IOException {
            return new Script(node, script, outputFiles);
          }
        };
    return (ProcessNode) cluster.node("n1");
  }

  private final class Script implements RunningProgram {
    private final ProcessTree program;

    Script(String node, String script, ProgramOutput output) throws IOException {
      program =
          ProcessTree.start(
              new LocalProgram(List.of("sh", "-c", script), folder, Map.of()), output, node, true);
    }

    @Override
    public ProcessTree processTree() {
      return program;
    }

    @Override
    public CompletableFuture<Boolean> ready() {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public String notReadyReason() {
      return "";
    }

    @Override
    public void releaseResources() {}
  }
}
