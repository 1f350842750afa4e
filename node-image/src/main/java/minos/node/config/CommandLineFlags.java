package minos.node.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.node.net.HostPort;

/**
 * The flags on the command line with their values. Every error is an {@link
 * IllegalArgumentException} with one line that begins with the flag.
 */
final class CommandLineFlags {
  private static final long POSITIVE_MAX = 3_600_000;

  private final Map<String, List<String>> valuesByFlag = new HashMap<>();

  /**
   * Parses the command line.
   *
   * @param arguments alternating flags and values
   * @param known all valid flags, with their dashes
   */
  CommandLineFlags(List<String> arguments, Set<String> known) {
    for (int i = 0; i < arguments.size(); i += 2) {
      String option = arguments.get(i);
      if (!known.contains(option)) {
        throw new IllegalArgumentException("unknown option '" + option + "'; see --help");
      }
      if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(option + ": needs a value; see --help");
      }
      valuesByFlag.computeIfAbsent(option, key -> new ArrayList<>()).add(arguments.get(i + 1));
    }
  }

  /** Adds those options of a file that are not on the command line. */
  void addDefaultsFrom(ConfigFile file) {
    file.addTo(valuesByFlag);
  }

  boolean has(String option) {
    return valuesByFlag.containsKey(option);
  }

  /** Returns the value of a flag that may be given only once. */
  Optional<String> singleValue(String option) {
    List<String> values = valuesByFlag.getOrDefault(option, List.of());
    if (values.size() > 1) {
      throw new IllegalArgumentException(
          option + ": given " + values.size() + " times; give it once");
    }
    return values.stream().findFirst();
  }

  String required(String option) {
    return singleValue(option)
        .filter(value -> !value.isBlank())
        .orElseThrow(() -> new IllegalArgumentException(option + ": is required; see --help"));
  }

  /** Parses an integer from 1 to 3,600,000 (one hour in milliseconds). */
  long positive(String option, long defaultValue) {
    long number = singleValue(option).map(text -> number(option, text)).orElse(defaultValue);
    if (number < 1 || number > POSITIVE_MAX) {
      throw new IllegalArgumentException(option + " " + number + ": must be 1 to " + POSITIVE_MAX);
    }
    return number;
  }

  Optional<Path> path(String option) {
    return singleValue(option).map(text -> path(option, text));
  }

  static Path path(String option, String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  static HostPort address(String option, String text) {
    try {
      return HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  static long number(String option, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + ": '" + text + "' is not an integer", e);
    }
  }

  /**
   * Returns the flag's value, which must be one of the given choices; the first choice is the
   * default.
   */
  String choice(String option, String... choices) {
    List<String> known = List.of(choices);
    String word = singleValue(option).orElse(known.getFirst());
    if (!known.contains(word)) {
      String others = String.join(", ", known.subList(0, choices.length - 1));
      throw new IllegalArgumentException(
          "%s: '%s' is not %s or %s".formatted(option, word, others, known.getLast()));
    }
    return word;
  }
}
