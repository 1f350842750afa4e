package minos.secret;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one masker, before the terminal and every stored file. It belongs to the process, because a
 * secret of one store must not show in the report of another.
 */
public final class Masker {
  private static final Pattern REFERENCE = Pattern.compile("(?<!\\$)\\{env\\.(\\w+)}");
  private static final Set<Secret> ENVIRONMENT_VALUES = new LinkedHashSet<>();

  /** The secrets that {@link #withReferences} has given a variable that is not set. */
  private static final Map<String, String> UNSET_VARIABLES = new ConcurrentHashMap<>();

  private static volatile Secrets secrets = Secrets.NONE;

  private Masker() {}

  public static synchronized void learn(Collection<Secret> found) {
    found.stream()
        .filter(it -> it.kind() == Secret.Kind.ENVIRONMENT)
        .forEach(ENVIRONMENT_VALUES::add);
    secrets =
        secrets.plus(found.stream().filter(it -> it.kind() != Secret.Kind.ENVIRONMENT).toList());
  }

  /** Learns the secrets of a command line, and of the environment that its servers inherit. */
  public static void learnCommand(List<String> arguments) {
    System.getenv().forEach((name, value) -> learn(SecretRules.inEnvironment(name, value)));
    learn(SecretRules.in(String.join(" ", arguments)));
    for (int i = 1; i < arguments.size(); i++) {
      // A whole argument may contain spaces and quotes, which end a value in a command.
      String[] assignment = arguments.get(i).replaceFirst("^--var=", "").split("=", 2);
      if (assignment.length == 2 && assignment[0].matches("[\\w.-]+")) {
        learn(SecretRules.in(assignment[0], assignment[1]));
        // The parser of options splits a value at commas, and names the part that it refuses.
        Stream.of(assignment[1].split(",", -1))
            .takeWhile(part -> !part.contains("="))
            .forEach(part -> learn(SecretRules.in(assignment[0], part)));
      }
    }
  }

  public static Secrets secrets() {
    return secrets;
  }

  /** See {@link Secrets#mask(String)}. */
  public static String mask(String text) {
    return secrets.mask(text);
  }

  /** See {@link Secrets#maskOutput}. */
  public static String maskOutput(String text) {
    return secrets.maskOutput(text);
  }

  /**
   * The secrets, and all other values of the environment, for what CI publishes.
   *
   * @param isNeeded matches the values that the report cannot do without, such as its commit
   */
  public static synchronized Secrets forPublishing(Predicate<String> isNeeded) {
    return secrets.plus(
        ENVIRONMENT_VALUES.stream().filter(it -> !isNeeded.test(it.value())).toList());
  }

  /**
   * Replaces each secret with {@code {env.NAME}}, for a text that Minos reads again. A secret that
   * is not in the environment gets a new variable, which only this process knows.
   */
  public static String withReferences(String text) {
    return secrets.replaceValues(text, secret -> "{env." + variableOf(secret) + "}");
  }

  /** Like {@link #withReferences(String)}, for the value of a variable. */
  public static String withReferences(String name, String value) {
    String prefix = secrets.mask(name) + "=";
    return withReferences(prefix + value).substring(prefix.length());
  }

  /** Like {@link #withReferences(String)}, for a command line. */
  public static List<String> withReferences(List<String> arguments) {
    return IntStream.range(0, arguments.size())
        .mapToObj(i -> withReferences(i == 0 ? "" : arguments.get(i - 1), arguments.get(i)))
        .toList();
  }

  /** Undoes {@link #withReferences(String)}. Keeps the reference to a variable that is not set. */
  public static String resolveReferences(String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(it -> Matcher.quoteReplacement(variable(it.group(1)).orElse(it.group())));
  }

  /** The variables that a text refers to, and that the environment lacks. */
  public static List<String> unsetVariablesIn(String text) {
    return REFERENCE
        .matcher(text)
        .results()
        .map(it -> it.group(1))
        .filter(name -> System.getenv(name) == null)
        .distinct()
        .toList();
  }

  /** The value of {@code {env.NAME}}. */
  public static Optional<String> variable(String name) {
    return Optional.ofNullable(UNSET_VARIABLES.getOrDefault(name, System.getenv(name)));
  }

  private static synchronized String variableOf(Secret secret) {
    for (Map.Entry<String, String> variable : new TreeMap<>(System.getenv()).entrySet()) {
      // USER=root is not where the password "root" comes from.
      boolean isSource = secret.isDistinctive() || SecretRules.suggestsSecret(variable.getKey());
      if (isSource && variable.getValue().equals(secret.value())) {
        return variable.getKey();
      }
    }
    String words = secret.name().replaceAll("^\\W+", "").replaceAll("\\W+", "_");
    String base = "STORE_" + words.toUpperCase(Locale.ROOT);
    for (int number = 1; ; number++) {
      String name = number == 1 ? base : base + "_" + number;
      if (variable(name).orElse(secret.value()).equals(secret.value())) {
        UNSET_VARIABLES.put(name, secret.value());
        return name;
      }
    }
  }
}
