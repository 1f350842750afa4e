package minos.store.request;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.text.Base64Text;

/**
 * A text with placeholders such as {@code {id}}, or {@code {env.NAME}} for a variable of the
 * environment. JSON objects never look like one. A bar converts the value: {@code {key|base64}},
 * {@code {number|-1}} adds to a number, and {@code {members|;}} gives a list another separator.
 *
 * @param isScript whether a shell reads the text, so that values need quotation marks
 */
public record TextTemplate(String text, boolean isScript) {
  public static final String BASE64 = "|base64";

  static final String SEPARATORS = "; /+";
  private static final String ENVIRONMENT = "env.";

  /**
   * After a dollar sign, names with dots, such as {@code {env.HOME}}, belong to the program that
   * gets the text.
   */
  private static final Pattern PLACE =
      Pattern.compile(
          "\\{((?<!\\$\\{)(?:env\\.[A-Za-z_]\\w*|[a-z][a-z0-9_-]*(?:\\.[a-z][a-z0-9-]*)+(?:\\.\\.\\.)?)|[a-z][a-z0-9-]*(?:\\.link|\\.\\.\\.)?)(\\|base64|\\|[+-]\\d{1,5}|\\|["
              + SEPARATORS
              + "])?\\}");

  /**
   * The names of lists of servers. The user wrote their elements, and may want the shell to split
   * them.
   */
  private static final Pattern LIST =
      Pattern.compile("member|first|(.*\\.)?(members|others|all)(\\.\\.\\.)?");

  /** By text; kept, since each request fills them in, and a description has few texts. */
  private static final Map<String, List<MatchResult>> PLACES = new ConcurrentHashMap<>();

  public TextTemplate(String text) {
    this(text, false);
  }

  /** The same text as a script for {@code sh -c}. */
  public TextTemplate asScript() {
    return new TextTemplate(text, true);
  }

  /**
   * The names of the placeholders for which {@link #fill} needs values, in the order of the text.
   */
  public Set<String> placeholders() {
    return names()
        .filter(name -> !isVariable(name))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The variables of the environment that the text names and that are set, with their values. */
  public Map<String, String> environment() {
    return variables()
        .filter(name -> System.getenv(name) != null)
        .collect(Collectors.toMap(name -> name, System::getenv));
  }

  /** Names the first variable of the text that is not set, as the end of a sentence about it. */
  Optional<String> missingVariable() {
    return variables()
        .filter(name -> System.getenv(name) == null)
        .findFirst()
        .map("needs the environment variable %s; set it"::formatted);
  }

  private Stream<String> variables() {
    return names()
        .filter(TextTemplate::isVariable)
        .map(name -> name.substring(ENVIRONMENT.length()))
        .distinct();
  }

  private Stream<String> names() {
    return places().stream().map(place -> place.group(1));
  }

  private List<MatchResult> places() {
    return PLACES.computeIfAbsent(text, any -> PLACE.matcher(text).results().toList());
  }

  private static boolean isVariable(String name) {
    return name.startsWith(ENVIRONMENT) && !name.equals("env.link") && !name.equals("env...");
  }

  /**
   * @throws IllegalArgumentException if a value is missing, which the parser of the text rules out
   */
  public String fill(Map<String, String> values) {
    return fillOnly(any -> true, values);
  }

  /**
   * Fills in only the variables of the environment, for texts in which other braces mean nothing.
   */
  String fillEnvironment() {
    return fillOnly(TextTemplate::isVariable, Map.of());
  }

  /** A copy in which the placeholders with these values are filled in, and all others remain. */
  public TextTemplate with(Map<String, String> values) {
    return new TextTemplate(fillOnly(values::containsKey, values), isScript);
  }

  private String fillOnly(Predicate<String> wanted, Map<String, String> values) {
    StringBuilder filled = new StringBuilder();
    int end = 0;
    for (MatchResult place : places()) {
      if (wanted.test(place.group(1))) {
        filled.append(text, end, place.start()).append(filling(place, values));
        end = place.end();
      }
    }
    return filled.append(text, end, text.length()).toString();
  }

  private String filling(MatchResult place, Map<String, String> values) {
    String name = place.group(1);
    String value =
        isVariable(name) ? System.getenv(name.substring(ENVIRONMENT.length())) : values.get(name);
    if (value == null && name.contains(".") && !isVariable(name)) {
      return place.group(); // such as {sys.argv} in a script
    }
    if (value == null) {
      throw new IllegalArgumentException("no value for " + place.group());
    }
    String bar = place.group(2);
    String encoded = bar == null ? value : values.getOrDefault(name + bar, converted(value, bar));
    return isScript && (!LIST.matcher(name).matches() || "|;".equals(bar))
        ? ShellQuoting.quote(encoded, text.substring(0, place.start()))
        : encoded;
  }

  private static String converted(String value, String bar) {
    if (bar.equals(BASE64)) {
      return Base64Text.encode(value);
    }

    return bar.length() > 2 && value.matches("-?\\d{1,18}")
        ? String.valueOf(Long.parseLong(value) + Long.parseLong(bar.substring(1)))
        : value;
  }
}
