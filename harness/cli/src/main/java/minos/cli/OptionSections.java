package minos.cli;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Splits a long help text into the ten main options and the rest. Each command has its own list,
 * since the importance of a shared option varies by command.
 */
final class OptionSections {
  private static final Map<String, String> MAIN_OPTIONS =
      Map.of(
          "minos run",
          "system program in nodes workload faults time seed runs report",
          "minos suite",
          "system program in nodes report budget night shard fail-fast list",
          "minos check",
          "model consistency checks initial fields explain html json lenient check-budget",
          "minos hunt",
          "system flaw workload faults nodes time budget runs seed json");

  private OptionSections() {}

  /** Splits the help of the command; does nothing if it has no main options. */
  static void applyTo(CommandSpec command) {
    String names = MAIN_OPTIONS.get(command.qualifiedName(" "));
    if (names == null) {
      return;
    }
    String gap = command.positionalParameters().isEmpty() ? "" : "%n";
    UsageMessageSpec usage = command.usageMessage();
    // The full synopsis would list all options once more, before the main ones.
    usage.abbreviateSynopsis(true);
    usage.optionListHeading(gap + "Main options:%n");
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> render(help, names));
  }

  private static String render(Help help, String names) {
    CommandSpec command = help.commandSpec();
    List<OptionSpec> main =
        Stream.of(names.split(" ", -1)).map(name -> command.findOption("--" + name)).toList();
    List<OptionSpec> others =
        command.options().stream().filter(it -> !it.hidden() && !main.contains(it)).toList();
    return help.optionListExcludingGroups(main)
        + help.createHeading("%nOther options:%n")
        + help.optionListExcludingGroups(others);
  }
}
