package minos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class OrphanProcessKillerTest {
  @ParameterizedTest
  @CsvSource({"exec, true", "unshare --pid --fork, false"})
  void kills_a_program_without_an_owner_unless_it_is_in_a_container(String start, boolean isKilled)
      throws IOException, InterruptedException {
    String script = start + " env MINOS_OWNER=99999999 sh -c 'echo; read line; exit 0'";
    Process program = new ProcessBuilder("sh", "-c", script).start();
    assumeTrue(program.getInputStream().read() >= 0, "a namespace needs root");

    List<String> removed = OrphanProcessKiller.killOrphans();

    program.getOutputStream().close();
    assertEquals(isKilled, program.waitFor() != 0, removed::toString);
  }
}
