package minos.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cluster.Node;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A program with its child processes")
@DisplayNameGeneration(ReplaceUnderscores.class)
@DisabledOnOs(OS.WINDOWS)
class ProcessTreeTest {
  private static final int ROUNDS = 10;

  @TempDir private Path folder = Path.of(".");

  @Test
  void is_paused_even_if_its_child_processes_end_meanwhile() throws Exception {
    String children = "while :; do /bin/true & /bin/true & /bin/true; done";
    ProcessTree program =
        ProcessTree.start(
            new LocalProgram(List.of("sh", "-c", children), folder, Map.of()),
            new ProgramOutput(folder),
            "n1",
            false);
    try {
      for (int round = 0; round < ROUNDS; round++) {
        assertDoesNotThrow(() -> program.signal("STOP"));
        assertDoesNotThrow(() -> program.signal("CONT"));
      }
    } finally {
      program.kill();
    }
  }

  @Test
  void is_killed_before_it_sees_a_child_end() throws Exception {
    // Killing the many later children would give it the time.
    String script =
        "sleep 60 & first=$!; for i in $(seq 50); do sleep 60 & done; echo; wait $first; : >seen";
    LocalProgram command = new LocalProgram(List.of("sh", "-c", script), folder, Map.of());
    for (int round = 0; round < 3; round++) {
      ProcessTree program = ProcessTree.start(command, new ProgramOutput(folder), "n1", false);
      assertEquals('\n', program.stdout().read());
      program.kill();
    }

    assertTrue(Files.notExists(folder.resolve("seen")));
  }

  @Test
  void has_the_ids_of_all_its_descendants_and_none_after_its_end() throws Exception {
    String script = "sleep 60 & sh -c 'sleep 60 & echo; wait' & wait";
    LocalProgram command = new LocalProgram(List.of("sh", "-c", script), folder, Map.of());
    ProcessTree program = ProcessTree.start(command, new ProgramOutput(folder), "n1", false);
    try {
      assertEquals('\n', program.stdout().read());
      ProcessHandle root = ProcessHandle.of(program.pids().getLast()).orElseThrow();

      assertEquals(
          Stream.concat(Stream.of(root), root.descendants())
              .map(ProcessHandle::pid)
              .sorted()
              .toList(),
          program.pids().stream().sorted().toList());
      assertEquals(4, program.pids().size());
    } finally {
      program.kill();
    }
    assertEquals(List.of(), program.pids());
  }

  @Test
  void names_the_missing_interpreter_of_a_script() throws IOException {
    Path python = folder.resolve("python9");

    assertEquals(
        "the interpreter "
            + python
            + " of ./node is missing; install it, or change the first line of the script",
        failureOfScript("#!" + python + " -u\n"));
  }

  @Test
  void names_Windows_line_ends_in_a_script() throws IOException {
    assertEquals(
        "./node has Windows line ends, so its interpreter /bin/sh is not found; save it with Unix"
            + " line ends",
        failureOfScript("#!/bin/sh\r\ntrue\r\n"));
  }

  private String failureOfScript(String text) throws IOException {
    assertTrue(Files.writeString(folder.resolve("node"), text).toFile().setExecutable(true));
    LocalProgram command = new LocalProgram(List.of("./node"), folder, Map.of());
    ProgramOutput output = new ProgramOutput(folder);
    IOException failure =
        assertThrows(IOException.class, () -> ProcessTree.start(command, output, "n1", false));
    return String.valueOf(failure.getMessage());
  }

  @Test
  void is_seen_to_be_paused_on_a_system_without_proc() throws Exception {
    assumeTrue(LocalProgram.find("ps").isPresent());
    ProcessTree program = new ProcessTree(LocalProgram.of("sleep", "60").start(), folder);
    try {
      program.signal("STOP");
      assertTrue(program.mayBeStopped());
      assertTrue(Polling.until(Duration.ofSeconds(30), () -> program.state() == Node.State.PAUSED));

      program.signal("CONT");
      assertEquals(Node.State.RUNNING, program.state());
    } finally {
      program.kill();
    }
  }

  @Test
  void is_stopped_together_with_the_server_that_its_wrapper_leaves_behind() throws Exception {
    // The child reports itself: until its exec, it has the shell's handler, and would drop SIGTERM.
    String server = "trap ': >stopped; exit' TERM; sh -c 'echo; exec sleep 60' & wait";
    LocalProgram wrapper =
        new LocalProgram(List.of("sh", "-c", "sh -c \"$0\"; true", server), folder, Map.of());
    ProcessTree program = ProcessTree.start(wrapper, new ProgramOutput(folder), "n1", false);
    assertEquals('\n', program.stdout().read());

    program.stop();

    assertTrue(Files.exists(folder.resolve("stopped")));
  }
}
