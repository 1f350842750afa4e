package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@DisplayName("The options of minos check")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CheckDefaultsTest {
  /** A check without options runs without picocli, which would set them. */
  @Test
  void have_their_defaults_before_they_are_parsed() {
    CommandLine all = TestCommandLine.withoutDocker().commands();
    CommandLine line = Objects.requireNonNull(all.getSubcommands().get("check"));
    Map<String, String> before = values(line);

    CommandLine.ParseResult unused = all.parseArgs("check", "history.jsonl");

    assertEquals(values(line), before);
  }

  private static Map<String, String> values(CommandLine line) {
    return line.getCommandSpec().options().stream()
        .collect(
            Collectors.toMap(
                option -> option.longestName(), option -> Objects.toString(option.getValue())));
  }
}
