package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A command of another module")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SubcommandTest {
  @Test
  void stands_beside_those_of_the_harness() {
    assertEquals(
        new TestCommandLine.Result(ExitCode.UNKNOWN, "hello\n", ""),
        TestCommandLine.withoutDocker().run("echo", "hello"));
    assertTrue(TestCommandLine.withoutDocker().run("--help").out().contains("Says it again."));
  }

  @Test
  void stands_under_the_command_that_it_names() {
    assertEquals(
        new TestCommandLine.Result(ExitCode.UNKNOWN, "hello\n", ""),
        TestCommandLine.withoutDocker().run("bench", "echo", "hello"));
  }

  @Test
  void fails_in_the_words_of_the_house() {
    assertEquals(
        new TestCommandLine.Result(254, "", "minos: echo takes something, not nothing\n"),
        TestCommandLine.withoutDocker().run("echo", "nothing"));
    assertEquals(254, TestCommandLine.withoutDocker().run("echo").code());
  }
}
