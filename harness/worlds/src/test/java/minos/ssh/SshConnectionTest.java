package minos.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A command through ssh")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SshConnectionTest {
  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash", "tcsh", "fish"})
  void arrives_unchanged_with_any_login_shell(String shell) {
    assumeTrue(LocalProgram.find(shell).isPresent(), "needs " + shell);
    for (String text :
        List.of("it's $a \"b\"", "two\nlines", "a\\\\b\\", "wow!1", "a ".repeat(9000))) {
      String line =
          SshConnection.quotePortably(List.of("sh", "-c", "cat; printf %s \"$0\"; exit 3", text));

      assertEquals(
          new CommandResult(3, "input " + text),
          LocalProgram.of(shell, "-c", line).run(Duration.ofSeconds(10), "input "));
      // For machines that lack csh and fish.
      assertTrue(Stream.of("\n", "\\", "!").noneMatch(line::contains), line);
    }
  }
}
