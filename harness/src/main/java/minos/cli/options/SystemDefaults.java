package minos.cli.options;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.World;
import minos.fault.schedule.SchedulePattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Applies the defaults of the chosen system to the options that the user left out. */
final class SystemDefaults {
  /**
   * The options that choose the faults of a run; if the user sets one of them, the defaults of the
   * others do not apply.
   */
  private static final Set<String> CHOOSE_FAULTS =
      Set.of("faults", "fault-script", "fault-schedule");

  /**
   * For each option, the options that it refines; its default does not apply if the user sets one
   * of these.
   */
  private static final Map<String, Set<String>> REFINED =
      Map.of("fault-interval", CHOOSE_FAULTS, "set", Set.of("workload"), "in", Set.of("hosts"));

  /** The options with several names and values, of which the user may set some. */
  private static final Set<String> SETTINGS = Set.of("set", "var");

  private SystemDefaults() {}

  /**
   * Parses the command line again, with the defaults of the system at its end.
   *
   * @param defaults of options, by name without dashes
   */
  static void apply(Map<String, String> defaults, CommandSpec command) {
    CommandLine line = command.commandLine();
    if (defaults.isEmpty() || line == null) {
      return;
    }
    ParseResult given = line.getParseResult();
    List<String> words = new ArrayList<>(given.originalArgs());
    int typed = words.size();
    // An interval alone asks for the usual schedule, not for one that follows the store.
    boolean isTimed =
        given.hasMatchedOption("--fault-interval")
            && SchedulePattern.DENSE.label().equals(defaults.get("fault-schedule"));
    defaults.forEach((option, all) -> {
      if (isTimed && CHOOSE_FAULTS.contains(option)) {
        return;
      }
      String value = SETTINGS.contains(option) ? withoutChosen(option, all, given) : all;
      if (!value.isEmpty() && !isChosen(option, given) && isPossible(option, given, defaults)) {
        words.add("--" + option + "=" + value);
      }
    });
    if (words.size() > typed) {
      ParseResult unused = command.root().commandLine().parseArgs(words.toArray(String[]::new));
    }
  }

  private static boolean isChosen(String option, ParseResult given) {
    Set<String> related =
        CHOOSE_FAULTS.contains(option) ? CHOOSE_FAULTS : REFINED.getOrDefault(option, Set.of());
    return (given.hasMatchedOption("--" + option) && !SETTINGS.contains(option))
        || related.stream().anyMatch(other -> given.hasMatchedOption("--" + other));
  }

  /** The settings that the user left out, separated by commas. */
  private static String withoutChosen(String option, String settings, ParseResult given) {
    Map<String, String> chosen = given.matchedOptionValue("--" + option, Map.of());
    return Stream.of(settings.split(",", -1))
        .filter(setting -> !chosen.containsKey(setting.replaceFirst("=.*", "")))
        .collect(Collectors.joining(","));
  }

  /** Whether the option applies where the run takes place: only processes can have a latency. */
  private static boolean isPossible(
      String option, ParseResult given, Map<String, String> defaults) {
    String world =
        given.hasMatchedOption("--in")
            ? given.matchedOptionValue("--in", World.SIM).label()
            : defaults.getOrDefault("in", "");
    return !option.equals("latency")
        || Stream.of(World.values())
            .anyMatch(it -> it.relaysMessages() && it.label().equals(world));
  }
}
