package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import minos.check.aggregate.AggregateChecks;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.model.Models;
import minos.outcome.Cause;
import minos.run.Workload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Compares {@code docs/reference/commands.md} and {@code docs/reference/catalogue.md} with the
 * code; with {@code -Dfix=true} it updates them.
 */
@DisplayName("The reference")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReferenceTest {
  private static final Path DOCS = Path.of("..", "docs", "reference");
  private static final String HOW =
      "Generated from the code; to update it: `mvn -pl workloads -am test -Dtest=ReferenceTest"
          + " -Dfix=true -Dsurefire.failIfNoSpecifiedTests=false`.\n";

  /** An option in a help text, with the further lines of its description. */
  private static final Pattern OPTION =
      Pattern.compile("(?m)^ {6}(--[a-z-]+)(?:=.*| {2}.*)?\\n(?: {7}.*\\n)*");

  private final InstalledExtensions extensions = InstalledExtensions.fromClassPath();

  @Test
  void lists_every_command_and_option() throws IOException {
    StringBuilder page = new StringBuilder("# Commands\n\n" + HOW);
    CommandLine line = Main.fullCommandLine(silent(), extensions);
    page.append("\nEvery command takes `--help` and `--version`.\n");
    Map<String, String> commandsByOption = new HashMap<>();
    line.getSubcommands().values().forEach(command -> add(command, page, commandsByOption));

    assertUpToDate("commands.md", page.toString());
  }

  @Test
  void lists_every_class_of_causes() throws IOException {
    String page = Files.readString(DOCS.resolve("causes.md"));

    StringBuilder table = new StringBuilder("| look at |\n|---|---|---|\n");
    for (Cause.Kind kind : Cause.Kind.values()) {
      table.append(
          "| `%s` | %s | %s |\n".formatted(Cause.label(kind), kind.definition(), kind.hint()));
    }

    assertTrue(page.contains("| look at |"));
    assertUpToDate(
        "causes.md",
        page.replaceFirst(
            "\\| look at \\|\n(\\|.*\n)*", Matcher.quoteReplacement(table.toString())));
  }

  @Test
  void lists_workloads_systems_faults_flaws_and_models() throws IOException {
    StringBuilder page = new StringBuilder("# Catalogue\n\n" + HOW);
    table(
        page,
        "Workloads (`--workload`)",
        extensions.workloads().stream().collect(sorted(Workload::name, Workload::summary)));
    table(
        page,
        "Systems (`--system`)",
        extensions.systems().stream()
            .collect(sorted(SystemUnderTest::name, ReferenceTest::inWorlds)));
    table(
        page,
        "Faults (`--faults`; `all` stands for a random one of each family, `none` for no faults)",
        NamedFaults.typeSummaries());
    table(
        page,
        "Shapes of partitions between nodes (default: a random one)",
        NamedFaults.shapeSummaries());
    table(
        page,
        "Targets of other faults, with `kill` as an example (default: random ones)",
        NamedFaults.targetSummaries());
    table(
        page,
        "Fault schedules (`--fault-schedule`)",
        List.of(SchedulePattern.values()).stream()
            .collect(sorted(SchedulePattern::label, SchedulePattern::summary)));
    for (SystemUnderTest system : extensions.systems()) {
      flaws(page, system);
    }
    table(page, "Models (`check --model`)", Models.summaries());
    table(
        page,
        "Consistency models (`check --consistency`)",
        InstalledExtensions.consistencyModels());
    table(page, "Aggregate checks (`check --checks`)", AggregateChecks.summaries());

    assertUpToDate("catalogue.md", page.toString());
  }

  @Test
  void has_words_for_everything() {
    Models.summaries().forEach((name, words) -> assertTrue(!words.isEmpty(), name));
    NamedFaults.typeSummaries().forEach((name, words) -> assertTrue(!words.isEmpty(), name));
  }

  @Test
  void is_completed_by_the_shell() {
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out), false, false, 100);

    int code = Main.fullCommandLine(console, extensions).execute("generate-completion");

    assertEquals(0, code);
    assertTrue(out.toString().contains("complete -F _complete_minos"), "bash");
    assertTrue(out.toString().contains("--fault-schedule"), "options");
    for (String name :
        List.of(
            "partition-halves", "pause-leader", "read-write", "raft-kv", "RD01", "fifo-queue")) {
      assertTrue(out.toString().contains("\"" + name + "\""), name);
    }
  }

  private static void assertUpToDate(String name, String page) throws IOException {
    Path file = DOCS.resolve(name);
    String written = Files.exists(file) ? Files.readString(file) : "";
    if (Boolean.getBoolean("fix") && !written.equals(page)) {
      Files.writeString(file, page);
      return;
    }
    assertEquals(page, written, file + " is out of date: run this test with -Dfix=true");
  }

  /**
   * Adds the help of a command. An option whose help is already on the page is only named.
   *
   * @param commandsByOption for the help of each option so far, the command that first had it
   */
  private static void add(
      CommandLine command, StringBuilder page, Map<String, String> commandsByOption) {
    if (command.getCommandSpec().usageMessage().hidden()) {
      return;
    }
    String name = command.getCommandSpec().qualifiedName(" ");
    Map<String, List<String>> sharedByCommand = new TreeMap<>();
    String help =
        OPTION
            .matcher(help(command))
            .replaceAll(option -> {
              // Each command wraps its help at other places, even within a word.
              String first =
                  commandsByOption.putIfAbsent(option.group().replaceAll("\\s", ""), name);
              if (first == null) {
                return "$0";
              }
              sharedByCommand.computeIfAbsent(first, any -> new ArrayList<>()).add(option.group(1));
              return "";
            });
    page.append("\n## %s\n\n```text\n%s\n```\n".formatted(name, help.strip()));
    sharedByCommand.forEach((first, options) ->
        page.append(
            "\nAs in [%s](#%s): `%s`.\n"
                .formatted(first, first.replace(' ', '-'), String.join("`, `", options))));
    command.getSubcommands().values().forEach(below -> add(below, page, commandsByOption));
  }

  /**
   * The help without the standard options, and without subcommands, which get their own sections.
   */
  private static String help(CommandLine command) {
    return command
        .getUsageMessage(CommandLine.Help.Ansi.OFF)
        .lines()
        .takeWhile(line -> !line.equals("Commands:"))
        .filter(line -> !line.matches("Options:| +(-h, --help|-V, --version) .*"))
        .map(line -> line.stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  private static void flaws(StringBuilder page, SystemUnderTest system) {
    if (!system.flaws().isEmpty()) {
      page.append(
          "\n## Flaws of %s (`--flaw`)\n\n`minos flaws` describes each: `%s`.\n"
              .formatted(
                  system.name(), String.join("`, `", new TreeSet<>(system.flaws().keySet()))));
    }
  }

  private static String inWorlds(SystemUnderTest system) {
    return system.summary()
        + " ["
        + List.of(World.values()).stream()
            .filter(system.worlds()::contains)
            .map(World::label)
            .collect(Collectors.joining(", "))
        + "]";
  }

  private static <T> Collector<T, ?, Map<String, String>> sorted(
      Function<T, String> name, Function<T, String> words) {
    return Collectors.toMap(name, words, (one, other) -> one, TreeMap::new);
  }

  private static void table(StringBuilder page, String heading, Map<String, String> entries) {
    if (!entries.isEmpty()) {
      page.append("\n## ").append(heading).append("\n\n| | |\n|---|---|\n");
      entries.forEach((name, words) ->
          page.append("| `%s` | %s |\n".formatted(name, words.replace("|", "\\|"))));
    }
  }

  private static Console silent() {
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    return new Console(nowhere, nowhere, false, false, 100);
  }

  @Test
  void the_help_lists_every_command() {
    CommandLine line = Main.fullCommandLine(silent(), InstalledExtensions.fromClassPath());
    String help = EmbeddedCommandLine.execute(List.of("--help")).text();

    assertEquals(help, line.getUsageMessage());
    line.getSubcommands()
        .keySet()
        .forEach(name ->
            assertTrue(Pattern.compile("(\n |,) " + name + "[ ,\n]").matcher(help).find(), name));
  }
}
