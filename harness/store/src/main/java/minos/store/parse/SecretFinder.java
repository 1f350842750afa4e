package minos.store.parse;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.Secrets;
import minos.store.compose.ComposeService;
import minos.store.request.FileTemplate;
import minos.store.request.TextTemplate;
import minos.yaml.YamlNode;

/**
 * Finds the secrets in a store description: {@code {env.NAME}} values, and literals that look like
 * passwords or tokens in context.
 */
final class SecretFinder {
  /**
   * The end of a name such as {@code DB_PASSWORD} or {@code X-Api-Key}, but not {@code
   * password-file}.
   */
  private static final String SECRET_NAME =
      "(?:password|passwd|passphrase|[_-]pass|[_-]pwd|requirepass|masterauth|secret|token|cookie|credentials?|authorization"
          + "|(?:api|access|secret|private|auth)[_-]?key)";

  /** A word of a command or URL, or a quoted string. */
  private static final String VALUE = "(?:\"([^\"\\n]+)\"|'([^'\\n]+)'|([^\\s\"'&;,}\\]]+))";

  /** Passed as the YAML key of text that is under no key, such as a list element or a comment. */
  private static final String NO_KEY = "";

  private static final Pattern SECRET_KEY =
      Pattern.compile("(?i)(?:.*" + SECRET_NAME + "|pass|pwd)");
  private static final List<Pattern> INLINE_SECRET_PATTERNS =
      Stream.of(
              "(?i)"
                  + SECRET_NAME
                  + "[\"']?[ \\t]*[=:][ \\t]*(?:(?:bearer|basic|token)[ \\t]+)?"
                  + VALUE, // password=x, Authorization: Bearer x
              "(?i)(?<!\\S)--?[\\w.-]*?(?:"
                  + SECRET_NAME
                  + "|pass)[ \\t]+(?!-)"
                  + VALUE, // --password x
              "://[^/\\s:@]*:([^/\\s@]+)@", // redis://user:x@host
              // curl -u user:x. Also captures the whole pair, which is sent as one string.
              "(?<!\\S)(?:-u ?|--user[ =])[\"']?([^\\s:]+:([^\\s\"']+))",
              "(?:redis|valkey)-cli\\b[^\\n|;&]*? -a " + VALUE,
              "(?:mysql|mariadb)\\b[^\\n|;&]*? -p" + VALUE)
          .map(Pattern::compile)
          .toList();

  /** Matches flags such as {@code ALLOW_EMPTY_PASSWORD: yes}, shell variables, and placeholders. */
  private static final Pattern NOT_A_SECRET =
      Pattern.compile(
          "(?i)\\d{1,3}|true|false|yes|no|on|off|none|null|bearer|basic"
              + "|[$>|][-{(\\w]*[})]?" // $X, ${X}, $(x), and YAML's > and |
              + "|.*\\{[a-z][\\w.|-]*(\\}.*)?"); // text with a placeholder, such as {env.X}

  private static final Pattern INVALID_PERCENT_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  private final Set<String> secrets = new HashSet<>();

  private SecretFinder() {}

  /**
   * Collects the secrets of a description, its compose services and its templates.
   *
   * @param text the raw file, whose comments also end up in the results
   */
  static Secrets findIn(
      String text, YamlNode root, List<ComposeService> services, List<FileTemplate> templates) {
    SecretFinder finder = new SecretFinder();
    finder.search(NO_KEY, root);
    templates.forEach(template -> finder.search(NO_KEY, template.text()));
    text.lines()
        .filter(line -> line.contains("#"))
        .forEach(line -> finder.search(NO_KEY, line.substring(line.indexOf('#'))));
    for (ComposeService service : services) {
      service.program().environment().forEach(finder::search);
      Stream.of(
              service.program().command().orElse(List.of()),
              service.program().entrypoint().orElse(List.of()),
              service.startup().healthCheck())
          .forEach(argv -> finder.search(NO_KEY, String.join(" ", argv)));
    }
    return new Secrets(finder.secrets);
  }

  private void search(String key, YamlNode node) {
    switch (node) {
      case YamlNode.Scalar scalar -> search(key, scalar.text());
      case YamlNode.Sequence sequence -> sequence.elements().forEach(each -> search(NO_KEY, each));
      case YamlNode.Mapping mapping ->
          mapping.entries().forEach((name, entry) -> search(name, entry.value()));
    }
  }

  private void search(String key, String text) {
    secrets.addAll(new TextTemplate(text).environment().values());
    if (SECRET_KEY.matcher(key).matches()) {
      add(text);
    }
    INLINE_SECRET_PATTERNS.stream()
        .flatMap(pattern -> pattern.matcher(text).results())
        .flatMap(match -> IntStream.rangeClosed(1, match.groupCount()).mapToObj(match::group))
        .filter(Objects::nonNull)
        .forEach(this::add);
  }

  private void add(String literal) {
    if (!NOT_A_SECRET.matcher(literal).matches()) {
      secrets.add(literal);
      // For a cookie such as session=abcd1234, also add the value alone.
      secrets.add(literal.replaceFirst("^[A-Za-z_-]+=(?=[^=]{8})", ""));
      boolean isValidUrlEncoding = !INVALID_PERCENT_ESCAPE.matcher(literal).find();
      if (isValidUrlEncoding) {
        secrets.add(URLDecoder.decode(literal, StandardCharsets.UTF_8));
      }
    }
  }
}
