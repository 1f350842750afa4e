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
import minos.secret.Masker;
import minos.text.Base64Text;

/**
 * A string with placeholders such as {@code {id}}, or {@code {env.NAME}} for an environment
 * variable. JSON braces need no escaping.
 *
 * <p>A modifier converts the value: {@code {key|base64}} encodes it, {@code {number|-1}} subtracts
 * one, and {@code {members|;}} joins a list with semicolons.
 *
 * @param isScript whether a shell reads the string, so that values need quoting
 */
public record TextTemplate(String text, boolean isScript) {
  public static final String BASE64_MODIFIER = "|base64";
  static final String UNQUOTED_MODIFIER = "|unquoted";

  /** The characters with which a modifier can join a list. */
  static final String SEPARATORS = "; /+";

  private static final String ENVIRONMENT_PREFIX = "env.";

  private static final String ENVIRONMENT_NAME = "env\\.[A-Za-z_]\\w*";

  /** Matches {@code db.client} or {@code db.members...}. */
  private static final String DOTTED_NAME = "[a-z][a-z0-9_-]*(?:\\.[a-z][a-z0-9-]*)+(?:\\.\\.\\.)?";

  /** Matches {@code id}, {@code peer.link} or {@code members...}. */
  private static final String SIMPLE_NAME = "[a-z][a-z0-9-]*(?:\\.link|\\.\\.\\.)?";

  /** Skips a name such as {@code ${user.home}}, which the receiving program expands. */
  private static final String NOT_AFTER_DOLLAR = "(?<!\\$\\{)";

  private static final String NAME =
      NOT_AFTER_DOLLAR + "(?:" + ENVIRONMENT_NAME + "|" + DOTTED_NAME + ")|" + SIMPLE_NAME;
  private static final String MODIFIER =
      "\\|base64|\\|unquoted|\\|[+-]\\d{1,5}|\\|[" + SEPARATORS + "]";
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(" + NAME + ")(" + MODIFIER + ")?\\}");

  /** Also matches a modifier that does not exist. */
  private static final Pattern WITH_ANY_MODIFIER =
      Pattern.compile("\\{(" + NAME + ")((?: ?\\| ?[^\\s{}|]{0,30}){1,5})\\}");

  private static final int NAME_GROUP = 1;
  private static final int MODIFIER_GROUP = 2;

  /**
   * Placeholders for server lists. They stay unquoted, since the user may rely on shell word
   * splitting.
   */
  private static final Pattern SERVER_LIST_NAME =
      Pattern.compile("member|first|(.*\\.)?(members|others|all)(\\.\\.\\.)?");

  /**
   * Caches the placeholder matches of each template, since every request needs them and a
   * description has few templates.
   */
  private static final Map<String, List<MatchResult>> MATCH_CACHE = new ConcurrentHashMap<>();

  public TextTemplate(String text) {
    this(text, /* isScript= */ false);
  }

  /** The same text as a script for {@code sh -c}. */
  public TextTemplate asScript() {
    return new TextTemplate(text, /* isScript= */ true);
  }

  /**
   * The names of the placeholders for which {@link #fill} needs values, in the order of the text.
   */
  public Set<String> placeholders() {
    return names()
        .filter(name -> !isEnvVariable(name) && !name.startsWith(Placeholders.KEPT_PREFIX))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The names in placeholders such as {@code {kept.token}}. */
  public List<String> keptNames() {
    return names()
        .filter(name -> name.startsWith(Placeholders.KEPT_PREFIX))
        .map(name -> name.substring(Placeholders.KEPT_PREFIX.length()))
        .toList();
  }

  /** The referenced environment variables that are set, with their values. */
  public Map<String, String> environment() {
    return envVariableNames()
        .filter(name -> Masker.variable(name).isPresent())
        .collect(Collectors.toMap(name -> name, name -> Masker.variable(name).orElseThrow()));
  }

  /** An error fragment that names the first unset environment variable. */
  Optional<String> missingEnvError() {
    return envVariableNames()
        .filter(name -> Masker.variable(name).isEmpty())
        .findFirst()
        .map("needs the environment variable %s; set it"::formatted);
  }

  /** An error fragment that names the first unknown modifier on one of these placeholders. */
  public Optional<String> unknownModifierError(List<String> knownNames) {
    return WITH_ANY_MODIFIER
        .matcher(text)
        .results()
        .filter(match ->
            knownNames.contains(match.group(NAME_GROUP)) || isEnvVariable(match.group(NAME_GROUP)))
        .filter(match -> !match.group(MODIFIER_GROUP).matches(MODIFIER))
        .findFirst()
        .map(match ->
            "has an unknown conversion in %s; use |base64, |unquoted, an offset such as |-1, a separator such as |;, or a command"
                .formatted(match.group()));
  }

  private Stream<String> envVariableNames() {
    return names()
        .filter(TextTemplate::isEnvVariable)
        .map(name -> name.substring(ENVIRONMENT_PREFIX.length()))
        .distinct();
  }

  private Stream<String> names() {
    return placeholderMatches().stream().map(match -> match.group(NAME_GROUP));
  }

  private List<MatchResult> placeholderMatches() {
    return MATCH_CACHE.computeIfAbsent(text, any -> PLACEHOLDER.matcher(text).results().toList());
  }

  private static boolean isEnvVariable(String name) {
    // "env.link" and "env..." are an ordinary placeholder named "env" (a port, say) plus a suffix.
    return name.startsWith(ENVIRONMENT_PREFIX)
        && !name.equals("env.link")
        && !name.equals("env...");
  }

  /**
   * Replaces all placeholders by their values.
   *
   * @throws IllegalArgumentException if a value is missing, which the description's parser rules
   *     out
   */
  public String fill(Map<String, String> values) {
    return fillOnly(any -> true, values);
  }

  /**
   * Fills in only environment variables, for strings in which other braces have no special meaning.
   */
  String fillEnvironment() {
    return fillOnly(TextTemplate::isEnvVariable, Map.of());
  }

  /** A copy with only the given placeholders filled in. */
  public TextTemplate fillPartially(Map<String, String> values) {
    return new TextTemplate(fillOnly(values::containsKey, values), isScript);
  }

  private String fillOnly(Predicate<String> nameFilter, Map<String, String> values) {
    StringBuilder filled = new StringBuilder();
    int copiedUpTo = 0;
    for (MatchResult match : placeholderMatches()) {
      if (nameFilter.test(match.group(NAME_GROUP))) {
        filled.append(text, copiedUpTo, match.start()).append(replacement(match, values));
        copiedUpTo = match.end();
      }
    }
    return filled.append(text, copiedUpTo, text.length()).toString();
  }

  private String replacement(MatchResult match, Map<String, String> values) {
    String name = match.group(NAME_GROUP);
    String value =
        isEnvVariable(name)
            ? Masker.variable(name.substring(ENVIRONMENT_PREFIX.length())).orElse(null)
            : values.get(name);
    if (value == null && name.contains(".") && !isEnvVariable(name)) {
      return match.group(); // Not a placeholder, such as {sys.argv} in a script.
    }
    if (value == null) {
      throw new IllegalArgumentException("no value for " + match.group());
    }
    String modifier = match.group(MODIFIER_GROUP);
    // The values hold each list already joined by each separator, under keys such as "members|;".
    String modified =
        modifier == null
            ? value
            : values.getOrDefault(name + modifier, applyModifier(value, modifier));
    // Even a server list needs quotes if it is joined by semicolons, which would end the command.
    boolean needsQuoting =
        isScript && (!SERVER_LIST_NAME.matcher(name).matches() || "|;".equals(modifier));
    return needsQuoting ? ShellQuoting.quote(modified, text.substring(0, match.start())) : modified;
  }

  /** The text without the quotation marks around it, if it has any. */
  static String unquoted(String text) {
    boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return quoted ? text.substring(1, text.length() - 1) : text;
  }

  /** Encodes or unquotes the value, or adds an offset to it; a separator leaves it unchanged. */
  private static String applyModifier(String value, String modifier) {
    if (modifier.equals(BASE64_MODIFIER)) {
      return Base64Text.encode(value);
    }

    if (modifier.equals(UNQUOTED_MODIFIER)) {
      return unquoted(value);
    }
    boolean isOffset = modifier.length() > 2; // Such as "|+1"; a separator is shorter: "|;".
    return isOffset && value.matches("-?\\d{1,18}")
        ? String.valueOf(Long.parseLong(value) + Long.parseLong(modifier.substring(1)))
        : value;
  }
}
