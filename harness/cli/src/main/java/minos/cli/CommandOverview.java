package minos.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The text of {@code minos --help}: the commands in groups, with one line each. It only reads their
 * annotations, since picocli needs 0.2 s to load.
 */
final class CommandOverview {
  /** Those of the README, in the order in which a user needs them. */
  private static final List<String> MAIN_COMMANDS =
      List.of("init", "run", "suite", "shrink", "replay");

  private static final List<String> STORE_COMMANDS =
      List.of("try", "results", "serve", "merge", "trace", "maelstrom", "clean", "doctor", "list");
  private static final List<String> HISTORY_COMMANDS = List.of("check", "convert");

  /** Commands for self-tests and teaching; the overview only names them. */
  private static final List<String> MINOR_COMMANDS =
      List.of("bench", "course", "flaws", "hunt", "self-test", "shell", "generate-completion");

  private CommandOverview() {}

  /**
   * Builds the help text.
   *
   * @param commands objects whose classes are annotated with {@link Command}
   */
  static String of(Stream<Object> commands) {
    Map<String, String> summaries =
        new TreeMap<>(
            Map.of("generate-completion", "Generate bash/zsh completion script for minos."));
    commands
        .map(CommandOverview::annotation)
        .filter(annotation -> annotation != null && !annotation.hidden())
        .forEach(annotation -> summaries.put(annotation.name(), summary(annotation)));
    List<String> extensionNames = new ArrayList<>(summaries.keySet());
    extensionNames.removeAll(MAIN_COMMANDS);
    extensionNames.removeAll(STORE_COMMANDS);
    extensionNames.removeAll(HISTORY_COMMANDS);
    extensionNames.removeAll(MINOR_COMMANDS);
    return """
    Test replicated stores: inject faults and check what clients saw.

    Usage: minos [-hV] COMMAND
      -h, --help      Show this help message and exit.
      -V, --version   Print version information and exit.

    From your store to a confirmed fix:
    %sAlso for testing a store:
    %sCheck a recorded history:
    %s%s
    More (see minos COMMAND --help):
      %s

    Examples:
      minos run                        the default test: 5 nodes, 30 s
      minos run --in sim --flaw RD01   the same with a known bug, to see it fail

    Exit codes: 0 valid, 1 violation, 2 unknown, 254 bad arguments, 255 failed.
    """
        .formatted(
            lines(MAIN_COMMANDS, summaries),
            lines(STORE_COMMANDS, summaries),
            lines(HISTORY_COMMANDS, summaries),
            extensionNames.isEmpty() ? "" : "From extensions:\n" + lines(extensionNames, summaries),
            MINOR_COMMANDS.stream()
                .filter(summaries::containsKey)
                .collect(Collectors.joining(", ")));
  }

  /**
   * Returns a command's annotation. A user's command with subcommands may be wrapped in a picocli
   * {@code CommandLine}; then this returns the wrapped command's annotation.
   */
  private static @Nullable Command annotation(Object command) {
    Command annotation = command.getClass().getAnnotation(Command.class);
    return annotation == null && command instanceof CommandLine line
        ? annotation(line.getCommand())
        : annotation;
  }

  private static String lines(List<String> names, Map<String, String> summaries) {
    return names.stream()
        .filter(summaries::containsKey)
        .map(name -> "  %-9s  %s\n".formatted(name, summaries.get(name)))
        .collect(Collectors.joining());
  }

  private static String summary(Command annotation) {
    return Stream.concat(Stream.of(annotation.header()), Stream.of(annotation.description()))
        .findFirst()
        .orElse("");
  }
}
