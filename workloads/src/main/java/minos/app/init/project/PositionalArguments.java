package minos.app.init.project;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out what a program expects from the arguments that it reads by position, from the variables
 * to which it assigns them: {@code port, folder = int(sys.argv[1]), sys.argv[2]}.
 */
final class PositionalArguments {
  /** What a small server usually expects, for programs whose variables do not show it. */
  private static final String USUAL = "{client} {data}";

  /** Matches {@code argv[2]}, and {@code argv[2:]} for all arguments from that one on. */
  private static final Pattern ARGUMENT =
      Pattern.compile("(?:\\bargv|\\bos\\.Args|\\bargs?|ARGV)\\[(\\d+)(:?)\\]");

  private static final Pattern ASSIGNMENT =
      Pattern.compile("([\\w\\s,]+?)\\s*:?=([^=].*)", Pattern.DOTALL);

  /** By position; empty if a variable does not show the purpose. */
  private final SortedMap<Integer, Optional<String>> placeholders = new TreeMap<>();

  private PositionalArguments() {}

  /** Returns the placeholders for a command, in order. */
  static String in(String code) {
    PositionalArguments arguments = new PositionalArguments();
    code.lines().forEach(arguments::read);
    return arguments.isComplete()
        ? String.join(
            " ", arguments.placeholders.values().stream().flatMap(Optional::stream).toList())
        : USUAL;
  }

  private void read(String line) {
    Matcher assignment = ASSIGNMENT.matcher(line);
    if (!assignment.matches()) {
      return;
    }
    String[] variables = assignment.group(1).split(",", -1);
    List<MatchResult> arguments = ARGUMENT.matcher(assignment.group(2)).results().toList();
    for (int i = 0; i < arguments.size(); i++) {
      int position = Integer.parseInt(arguments.get(i).group(1));
      boolean isRest = !arguments.get(i).group(2).isEmpty();
      Optional<String> placeholder =
          variables.length == arguments.size()
              ? placeholder(variables[i].strip(), line, isRest)
              : Optional.empty();
      placeholders.put(position, placeholder);
    }
  }

  /**
   * @param variable may have its type before its name
   */
  private static Optional<String> placeholder(String variable, String line, boolean isRest) {
    String name = variable.substring(variable.lastIndexOf(' ') + 1);
    String setting = name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    return SettingPurpose.of(setting)
        .map(purpose -> SourceScanner.placeholder(purpose, line))
        .map(text -> isRest ? text.replace("}", "...}") : text);
  }

  private boolean isComplete() {
    return !placeholders.isEmpty()
        && placeholders.firstKey() <= 1
        && placeholders.lastKey() - placeholders.firstKey() == placeholders.size() - 1
        && placeholders.values().stream().allMatch(Optional::isPresent);
  }
}
