package minos.cluster;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passwords and tokens that must not appear in what Minos writes. */
public final class Secrets {
  public static final Secrets NONE = new Secrets(List.of());

  /**
   * A shorter secret, such as {@code pw}, is masked only as a whole word, since it occurs inside
   * too many other words. The exception is {@code -ppw}: the MySQL client takes a password without
   * a space.
   */
  private static final int SUBSTRING_LENGTH_MIN = 8;

  /**
   * Messages truncate long answers. A truncated secret is still masked if this many characters
   * remain.
   */
  private static final int PREFIX_LENGTH_MIN = 5;

  private final List<String> forms;

  /** The secrets' forms as UTF-8 bytes, one char per byte. */
  private final List<String> byteForms;

  private final Optional<Pattern> stringPattern;
  private final Optional<Pattern> bytePattern;

  public Secrets(Collection<String> values) {
    this.forms =
        values.stream()
            .filter(value -> !value.isBlank())
            .flatMap(Secrets::forms)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    this.stringPattern = pattern(forms.stream());
    this.byteForms =
        forms.stream()
            .map(form ->
                new String(form.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
            .toList();
    this.bytePattern = pattern(byteForms.stream());
  }

  /** The ways in which servers, URLs, JSON and YAML write a value. */
  private static Stream<String> forms(String value) {
    return Stream.of(
        value,
        value.lines().map(String::strip).collect(Collectors.joining(" ")), // quoted in one line
        value.replace("\\", "\\\\").replace("\"", "\\\""),
        value.replace("'", "''"),
        value.replace("'", "'\\''"),
        URLEncoder.encode(value, StandardCharsets.UTF_8),
        Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
  }

  private static Optional<Pattern> pattern(Stream<String> forms) {
    String alternatives =
        forms
            .map(form ->
                form.length() < SUBSTRING_LENGTH_MIN
                    ? "(?:(?<![A-Za-z0-9])|(?<= -p))" + Pattern.quote(form) + "(?![A-Za-z0-9])"
                    : Pattern.quote(form))
            .collect(Collectors.joining("|"));
    return alternatives.isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(alternatives));
  }

  public boolean isEmpty() {
    return stringPattern.isEmpty();
  }

  /** Replaces each secret in a string with {@code ***}. */
  public String mask(String text) {
    String masked =
        stringPattern.map(secret -> secret.matcher(text).replaceAll("***")).orElse(text);
    for (String form : forms) {
      masked = form.length() < SUBSTRING_LENGTH_MIN ? masked : maskTruncated(masked, form);
    }
    return masked;
  }

  /** Masks a truncated secret: a prefix followed by '.', ';' or the end of the string. */
  private static String maskTruncated(String text, String secret) {
    String prefix = secret.substring(0, PREFIX_LENGTH_MIN);
    for (int from = text.indexOf(prefix); from >= 0; from = text.indexOf(prefix, from + 1)) {
      int to = from;
      while (to < text.length()
          && to - from < secret.length()
          && text.charAt(to) == secret.charAt(to - from)) {
        to++;
      }
      if (to == text.length() || ".;".indexOf(text.charAt(to)) >= 0) {
        return text.substring(0, from) + "***" + maskTruncated(text.substring(to), secret);
      }
    }
    return text;
  }

  /**
   * Overwrites each secret in the first {@code length} bytes with asterisks; all other bytes keep
   * their positions.
   *
   * @return whether a secret was found
   */
  public boolean maskInPlace(byte[] bytes, int length) {
    String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    boolean hasFound = false;
    for (String form : byteForms) {
      // The pattern only confirms a candidate position, since searching with it is slow.
      Matcher secret = bytePattern.orElseThrow().matcher(text).useTransparentBounds(true);
      for (int at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1)) {
        if (secret.region(at, length).lookingAt()) {
          Arrays.fill(bytes, at, secret.end(), (byte) '*');
          hasFound = true;
        }
      }
    }
    return hasFound;
  }
}
