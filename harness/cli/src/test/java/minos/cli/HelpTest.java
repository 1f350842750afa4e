package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.fault.NamedFaults;
import minos.model.Models;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

@DisplayName("Help")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HelpTest {
  /** The long name in the first line of an option; its description is indented further. */
  private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:-\\w, | {4})--([a-z-]+)");

  @Test
  void of_minos_fits_on_one_screen_and_only_names_the_commands_that_test_no_store() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("--help");

    assertEquals(0, result.code());
    List<String> lines = result.out().lines().toList();
    assertTrue(lines.size() <= 40, lines.size() + " lines");
    assertEquals(List.of(), lines.stream().filter(line -> line.length() > 80).toList());
    assertEquals(1, lines.stream().filter(line -> line.startsWith("  check ")).count());
    assertTrue(
        lines.containsAll(
            List.of(
                "From your store to a confirmed fix:",
                "Check a recorded history:",
                "  bench, hunt, self-test, generate-completion")),
        result.out());
    assertTrue(
        lines.contains(
            "Exit codes: 0 valid, 1 violation, 2 unknown, 254 bad arguments, 255 failed."),
        result.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "check"})
  void tells_every_exit_code_and_gives_examples(String command) {
    TestCommandLine.Result result = TestCommandLine.withDocker().run(command, "--help");

    assertEquals(0, result.code());
    for (String code : new String[] {"0 ", "1 ", "2 ", "254 ", "255 "}) {
      assertTrue(
          result.out().lines().anyMatch(line -> line.strip().startsWith(code)),
          code + "in " + result.out());
    }
    assertTrue(result.out().contains("Examples:"), result.out());
    assertEquals("", result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "run, system program in nodes workload faults time seed runs report",
    "suite, system program in nodes report budget night shard fail-fast list",
    "check, model consistency checks initial fields explain html json lenient check-budget",
    "hunt, system flaw workload faults nodes time budget runs seed json"
  })
  void shows_the_ten_main_options_before_the_others(String command, String main) {
    String help = TestCommandLine.withDocker().run(command, "--help").out();

    assertTrue(help.contains("Usage: minos " + command + " [OPTIONS]"), help);
    String section = help.substring(help.indexOf("Main options:"), help.indexOf("Other options:"));
    assertEquals(main, String.join(" ", optionsIn(section).toList()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "suite", "check", "hunt"})
  void shows_each_option_once_unless_it_has_no_effect(String command) {
    CommandLine root = TestCommandLine.withDocker().commands();
    List<String> effective =
        root.getSubcommands().values().stream()
            .filter(line -> line.getCommandName().equals(command))
            .flatMap(line -> line.getCommandSpec().options().stream())
            .map(option -> option.longestName().substring("--".length()))
            .filter(name -> !name.equals("search"))
            .sorted()
            .toList();

    String help = TestCommandLine.withDocker().run(command, "--help").out();

    assertEquals(effective, optionsIn(help).sorted().toList());
  }

  private static Stream<String> optionsIn(String help) {
    return OPTION.matcher(help).results().map(match -> match.group(1));
  }

  /** An option described in several lines has these breaks beside those of the terminal. */
  @Test
  void leaves_the_line_breaks_of_options_to_the_width_of_the_terminal() {
    List<String> broken =
        TestCommandLine.withDocker().commands().getSubcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .flatMap(command -> command.options().stream())
            .filter(option -> option.description().length > 1)
            .map(OptionSpec::longestName)
            .toList();

    assertEquals(List.of(), broken);
  }

  @Test
  void says_the_version_of_everything_a_bug_report_needs() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("--version");

    assertEquals(0, result.code());
    assertEquals(3, result.out().lines().count(), result.out());
  }

  @Test
  void has_words_for_every_fault_and_model() {
    NamedFaults.typeSummaries().forEach((name, words) -> assertFalse(words.isEmpty(), name));
    Models.summaries().forEach((name, words) -> assertFalse(words.isEmpty(), name));
  }

  @Test
  void lists_the_topics_on_one_screen() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("list");

    assertEquals(0, result.code());
    List<String> lines = result.out().lines().toList();
    assertTrue(lines.size() <= 40, result.out());
    assertEquals(List.of(), lines.stream().filter(line -> line.length() > 80).toList());
    assertTrue(result.out().contains("raft-kv"), result.out());
    assertTrue(result.out().contains("minos list faults"), result.out());
  }

  @Test
  void lists_only_the_topic_that_is_named() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("list", "faults");

    assertEquals(0, result.code());
    assertTrue(result.out().contains("partition-halves"), result.out());
    assertFalse(result.out().contains("RD01"), result.out());
  }

  @Test
  void lists_what_a_run_can_be_made_of() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("list", "all");

    assertEquals(0, result.code());
    for (String name :
        new String[] {
          "register", "raft-kv", "partition-halves", "kill-leader", "RD01", "cas-register"
        }) {
      assertTrue(result.out().contains(name), name + " in " + result.out());
    }
  }
}
