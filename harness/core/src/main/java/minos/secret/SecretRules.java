package minos.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.secret.SecretMatcher.Span;
import minos.text.KeywordFilter;

/** Tells from names and places which values are secrets. */
public final class SecretRules {
  private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z])");

  /** Matches a name in lower case, whose words are separated by spaces. */
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "passw(or)?d|passphrase|secret|token(?!i)|credential|cookie|authorization|requirepass|masterauth|(api|access|private|auth|license)"
              + " ?key|\\b(pass|pw|pat|auth|creds|salt)\\b| pwd\\b");

  /** A key may be the store's, so it counts only if its value is distinctive. */
  private static final Pattern KEY_NAME = Pattern.compile("\\bkeys?\\b");

  /** Names that say where a secret is or how it is used, or that mean something else. */
  private static final Pattern HARMLESS_NAME =
      Pattern.compile(
          ".*\\b(file|path|dir|folder|home|sock|name|user|username|host|addr|address|port|mode|type"
              + "|method|ttl|timeout|enabled|size|length|prefix|format|version|tag|image|sha|commit"
              + "|initial cluster token|(public|primary|partition|routing|cache) key)");

  /** Switches, small numbers, shell variables and placeholders. */
  private static final Pattern NOT_A_VALUE =
      Pattern.compile(
          "(?is)\\s*|\\d{1,3}|true|false|yes|no|on|off|none|null|bearer|basic|\\*+"
              + "|[$>|][-{(\\w]*[})]?" // $X, ${X}, $(x), and YAML's > and |
              + "|.*\\{(env\\.\\w+|[a-z][\\w.|-]*)(\\}.*)?"); // text with a placeholder

  private static final Pattern FILE_NAME =
      Pattern.compile("[.~]{1,2}/.*|.*\\.(pem|key|crt|json|ya?ml|txt|md)");

  /** A word of a command or URL, or a quoted string. */
  private static final String VALUE = "(?:\"([^\"\\n]+)\"|'([^'\\n]+)'|([^\\s\"'&;,}\\]]+))";

  /**
   * Matches a name, and looks ahead to its value, which may contain the next name. The first group
   * is the name.
   */
  private static final List<Pattern> NAMED_VALUES =
      List.of(
          Pattern.compile( // password=x, Authorization: Bearer x
              "(?i)(?<![\\w.-])([\\w.-]++)(?=[\"']?[ \\t]*[=:][ \\t]*"
                  + "(?:(?:bearer|basic|token)[ \\t]+)?"
                  + VALUE
                  + ")"),
          Pattern.compile("(?<!\\S)(--?[\\w.-]++)(?=[ \\t]+(?!-)" + VALUE + ")"), // --password x
          Pattern.compile( // requirepass x, as a line of a configuration file
              "(?m)^[ \\t]*([\\w.-]++)(?=[ \\t]+" + VALUE + "[ \\t]*$)"));

  private static final List<Pattern> PASSWORDS =
      Stream.of(
              "://[^/\\s:@]*:([^/\\s]+)@", // redis://user:x@host
              "(?<![\\w/])[\\w.-]+:([^/\\s:]+)@tcp\\(", // Go's user:x@tcp(host)
              // curl -u user:x. Also captures the whole pair, which is sent as one string.
              "(?<!\\S)(?:-u ?|--user[ =])[\"']?([^\\s:]+:([^\\s\"']+))",
              // Hashes of passwords, in the forms of crypt(3) and CouchDB.
              "(?<![\\w$-])((?:\\$(?:2[aby]|[56y]|argon2\\w+)\\$|-pbkdf2[-:])[\\w$,=./+:-]{20,})",
              "(?:redis|valkey)-cli\\b[^\\n|;&]*? -a " + VALUE,
              "(?:mysql|mariadb)\\b[^\\n|;&]*? -p" + VALUE)
          .map(Pattern::compile)
          .toList();

  /**
   * Unlike tokens and keys, these are never the data of a store. The last group that matches is the
   * value.
   */
  private static final Pattern PRINTED_PASSWORD =
      Pattern.compile(
          "(?i)(?:passw(?:or)?d|passphrase|secret|(?:secret|access|api)[_-]?key)[\"']? ?[=:] ?"
              + VALUE
              + "|://[^/\\s:@]{0,64}:([^/\\s@]{1,128})@");

  /** How each of those begins. The pattern is too slow for every byte of a store's files. */
  private static final KeywordFilter PRINTED_PASSWORD_STARTS =
      new KeywordFilter("pass", "secret", "access", "api", "://");

  private static final Pattern INVALID_PERCENT_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  private SecretRules() {}

  /** The secrets of a variable, key or header: its whole value, or those within it. */
  public static List<Secret> in(String name, String value) {
    List<Secret> secrets = new ArrayList<>(in(value));
    addIfNamed(name, value, secrets);
    return secrets;
  }

  /** The secrets in a command, a URL or a configuration file. */
  public static List<Secret> in(String text) {
    List<Secret> secrets = new ArrayList<>();
    for (Pattern pattern : NAMED_VALUES) {
      for (MatchResult match : pattern.matcher(text).results().toList()) {
        groups(match).skip(1).forEach(value -> addIfNamed(match.group(1), value, secrets));
      }
    }
    PASSWORDS.stream()
        .flatMap(pattern -> pattern.matcher(text).results())
        .flatMap(SecretRules::groups)
        .forEach(password -> add("password", password, secrets));
    return secrets;
  }

  /** The secrets of a variable that a server gets in its environment. */
  public static List<Secret> inEnvironment(String name, String value) {
    List<Secret> secrets = in(name, value);
    if (!NOT_A_VALUE.matcher(value).matches()) {
      secrets.add(new Secret(name, value, Secret.Kind.ENVIRONMENT));
    }
    return secrets;
  }

  /** The secrets of a variable that a description names in {@code {env.NAME}}. */
  public static List<Secret> inReference(String name, String value) {
    List<Secret> secrets = in(name, value);
    if (!NOT_A_VALUE.matcher(value).matches()) {
      boolean isSetting = isPath(value) || HARMLESS_NAME.matcher(words(name)).matches();
      secrets.add(
          new Secret(name, value, isSetting ? Secret.Kind.SETTING : Secret.Kind.CREDENTIAL));
    }
    return secrets;
  }

  /** The secrets of a value that a step of {@code setup} keeps; no name makes it harmless. */
  public static List<Secret> inKeptValue(String name, String value) {
    List<Secret> secrets = new ArrayList<>();
    add(name, value, secrets);
    return secrets;
  }

  /** Finds the passwords that a server prints with their names; it may have them from any file. */
  static void findPrinted(String output, List<Span> spans) {
    Matcher match = PRINTED_PASSWORD.matcher(output);
    int next = 0;
    for (int at; (at = PRINTED_PASSWORD_STARTS.indexIn(output, next)) >= 0; ) {
      if (!match.region(at, output.length()).lookingAt()) {
        next = at + 1;
        continue;
      }
      next = match.end();
      int group =
          IntStream.rangeClosed(1, match.groupCount())
              .filter(it -> match.group(it) != null)
              .max()
              .orElseThrow();
      Secret secret = new Secret("password", match.group(group), Secret.Kind.CREDENTIAL);
      if (secret.isDistinctive()
          && !NOT_A_VALUE.matcher(secret.value()).matches()
          && !isPath(secret.value())) {
        spans.add(new Span(match.start(group), match.end(group), secret));
      }
    }
  }

  static boolean suggestsSecret(String name) {
    String words = words(name);
    return SECRET_NAME.matcher(words).find() && !HARMLESS_NAME.matcher(words).matches();
  }

  /** A token in base64 may begin with a slash, too, but hardly with an existing folder. */
  static boolean isPath(String value) {
    return FILE_NAME.matcher(value).matches()
        || (value.startsWith("/") && new File("/" + value.split("[/:]", -1)[1]).exists());
  }

  private static void addIfNamed(String name, String value, List<Secret> secrets) {
    String words = words(name);
    boolean isKey =
        KEY_NAME.matcher(words).find()
            && !HARMLESS_NAME.matcher(words).matches()
            && new Secret(name, value, Secret.Kind.CREDENTIAL).isDistinctive();
    if ((isKey || suggestsSecret(name)) && !isPath(value) && !value.matches("\\w+://.*")) {
      add(name, value, secrets);
    }
  }

  private static void add(String name, String value, List<Secret> secrets) {
    if (NOT_A_VALUE.matcher(value).matches()) {
      return;
    }
    boolean isUrlEncoded = value.contains("%") && !INVALID_PERCENT_ESCAPE.matcher(value).find();
    Stream.of(
            value,
            // The value alone, from session=abcd1234 or Bearer abcd1234.
            value.replaceFirst("(?i)^([a-z_-]+=(?=[^=]{8})|(bearer|basic) +)", ""),
            isUrlEncoded ? URLDecoder.decode(value, UTF_8) : value)
        .distinct()
        .filter(form -> !form.isBlank())
        .forEach(form -> secrets.add(new Secret(name, form, Secret.Kind.CREDENTIAL)));
  }

  private static String words(String name) {
    return WORD_BOUNDARY.matcher(name).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
  }

  private static Stream<String> groups(MatchResult match) {
    return IntStream.rangeClosed(1, match.groupCount())
        .mapToObj(match::group)
        .filter(Objects::nonNull);
  }
}
