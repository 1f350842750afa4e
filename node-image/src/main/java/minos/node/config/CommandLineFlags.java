package minos.node.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Parsed command-line flags. Errors are {@link IllegalArgumentException}s whose one-line message
 * starts with the flag.
 */
final class CommandLineFlags {
  private static final long POSITIVE_MAX = 3_600_000;

  private final Map<String, List<String>> valuesByFlag = new HashMap<>();

  /**
   * Parses the command line.
   *
   * @param arguments alternating flags and values
   * @param knownFlags all valid flags, with their dashes
   */
  CommandLineFlags(List<String> arguments, Set<String> knownFlags) {
    for (int i = 0; i < arguments.size(); i += 2) {
      String flag = arguments.get(i);
      if (!knownFlags.contains(flag)) {
        throw new IllegalArgumentException("unknown option '" + flag + "'; see --help");
      }
      if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(flag + ": needs a value; see --help");
      }
      valuesByFlag.computeIfAbsent(flag, key -> new ArrayList<>()).add(arguments.get(i + 1));
    }
  }

  /** Adds the file's options, unless the command line sets them. */
  void addDefaultsFrom(ConfigFile file) {
    file.addTo(valuesByFlag);
  }

  boolean has(String flag) {
    return valuesByFlag.containsKey(flag);
  }

  List<String> allValues(String flag) {
    return valuesByFlag.getOrDefault(flag, List.of());
  }

  /** Returns the value of a flag that may be given only once. */
  Optional<String> singleValue(String flag) {
    List<String> values = allValues(flag);
    if (values.size() > 1) {
      throw new IllegalArgumentException(
          flag + ": given " + values.size() + " times; give it once");
    }
    return values.stream().findFirst();
  }

  String requiredValue(String flag) {
    return singleValue(flag)
        .filter(value -> !value.isBlank())
        .orElseThrow(() -> new IllegalArgumentException(flag + ": is required; see --help"));
  }

  /** Parses an integer from 1 to 3,600,000 (one hour in milliseconds). */
  long positiveLong(String flag, long defaultValue) {
    long number = singleValue(flag).map(text -> parseLong(flag, text)).orElse(defaultValue);
    if (number < 1 || number > POSITIVE_MAX) {
      throw new IllegalArgumentException(flag + " " + number + ": must be 1 to " + POSITIVE_MAX);
    }
    return number;
  }

  Optional<Path> path(String flag) {
    return singleValue(flag).map(text -> parse(flag, text, Path::of));
  }

  /** Parses a value; the message of an error starts with the flag. */
  static <T> T parse(String flag, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(flag + ": " + e.getMessage(), e);
    }
  }

  static long parseLong(String flag, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(flag + ": '" + text + "' is not an integer", e);
    }
  }

  /**
   * Returns the flag's value, which must be one of the given choices; the first choice is the
   * default.
   */
  String choice(String flag, String... choices) {
    List<String> allowed = List.of(choices);
    String value = singleValue(flag).orElse(allowed.getFirst());
    if (!allowed.contains(value)) {
      String allButLast = String.join(", ", allowed.subList(0, choices.length - 1));
      throw new IllegalArgumentException(
          "%s: '%s' is not %s or %s".formatted(flag, value, allButLast, allowed.getLast()));
    }
    return value;
  }
}
