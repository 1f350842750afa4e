package minos.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A signal to the process group of Minos")
@DisplayNameGeneration(ReplaceUnderscores.class)
@DisabledOnOs(OS.WINDOWS)
class TerminalSignalTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Stands for Minos. Its server has a child and, like Redis, no environment to be found by. */
  static final class Parent {
    private Parent() {}

    public static void main(String[] args) throws Exception {
      LocalProgram server =
          LocalProgram.of("env", "-i", "/bin/sh", "-c", "sleep 100 & echo $$ $!; wait");
      ProcessTree.start(server, new ProgramOutput(Path.of(args[0])), "n1", false)
          .stdout()
          .transferTo(System.out);
    }
  }

  @Test
  void does_not_reach_a_server_which_still_ends_with_Minos(@TempDir Path folder) throws Exception {
    assumeTrue(LocalProgram.find("ps").isPresent());
    Process minos =
        LocalProgram.java()
            .withArguments(
                "-cp",
                System.getProperty("java.class.path"),
                Parent.class.getName(),
                folder.toString())
            .detached()
            .builder()
            .start();
    try {
      List<String> server = List.of(minos.inputReader(UTF_8).readLine().split(" ", -1));
      server.forEach(process -> assertEquals(server.getFirst(), ps("pgid=", process)));

      assertTrue(
          LocalProgram.of("sh", "-c", "kill -s KILL -- -" + minos.pid()).run(PATIENCE).succeeded());

      for (String process : server) {
        assertTrue(Polling.until(PATIENCE, () -> ps("state=", process).matches("(Z.*)?")));
      }
    } finally {
      LocalProgram.kill(minos);
    }
  }

  private static String ps(String column, String process) {
    return LocalProgram.of("ps", "-o", column, "-p", process).run(PATIENCE).output().strip();
  }
}
