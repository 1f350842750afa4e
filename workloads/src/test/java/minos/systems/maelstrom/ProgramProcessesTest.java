package minos.systems.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class of its own, since it counts the processes of this one while nothing else starts any. */
@DisplayName("The processes of a program for Maelstrom")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ProgramProcessesTest {
  @Test
  void end_with_the_run() throws Exception {
    List<String> words =
        List.of(InstalledInterpreter.needed("python3"), "src/test/programs/maelstrom/echo.py");
    // The first run in a JVM starts the watchdog of ProcessGroups, which outlives it.
    ProgramRun.of("echo", words, 3, "pause-one", 1);
    Set<Long> before = children();

    ProgramRun.of("echo", words, 3, "pause-one,kill-one", 1);

    assertEquals(before, children());
  }

  private static Set<Long> children() {
    return ProcessHandle.current()
        .descendants()
        .map(ProcessHandle::pid)
        .collect(Collectors.toSet());
  }
}
