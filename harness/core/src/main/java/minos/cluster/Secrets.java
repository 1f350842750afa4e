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
   * Secrets of at least this length are masked wherever they occur. Shorter ones, such as {@code
   * pw}, also occur inside other words, so they are masked only as whole words and after MySQL's
   * password flag, as in {@code -ppw}.
   */
  private static final int SUBSTRING_LENGTH_MIN = 8;

  /**
   * Minos truncates long answers when it quotes them in a message. A secret that was cut off is
   * still masked if this many characters remain.
   */
  private static final int PREFIX_LENGTH_MIN = 5;

  /** Matches at the start of a word, or right after the flag {@code -p}. */
  private static final String WORD_START = "(?:(?<![A-Za-z0-9])|(?<= -p))";

  private static final String WORD_END = "(?![A-Za-z0-9])";

  /** All encodings of all secrets, longest first. */
  private final List<String> encodings;

  /** The encoded secrets as UTF-8 bytes, one char per byte. */
  private final List<String> byteEncodings;

  private final Optional<Pattern> stringPattern;
  private final Optional<Pattern> bytePattern;

  public Secrets(Collection<String> values) {
    this.encodings =
        values.stream()
            .filter(value -> !value.isBlank())
            .flatMap(Secrets::encodingsOf)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    this.stringPattern = pattern(encodings.stream());
    this.byteEncodings =
        encodings.stream()
            .map(encoding ->
                new String(encoding.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
            .toList();
    this.bytePattern = pattern(byteEncodings.stream());
  }

  /** The encodings of a value in server output, URLs, JSON and YAML. */
  private static Stream<String> encodingsOf(String value) {
    return Stream.of(
        value,
        value.lines().map(String::strip).collect(Collectors.joining(" ")), // joined into one line
        value.replace("\\", "\\\\").replace("\"", "\\\""), // in a JSON string
        value.replace("'", "''"), // in YAML's single quotes
        value.replace("'", "'\\''"), // in a shell's single quotes
        URLEncoder.encode(value, StandardCharsets.UTF_8),
        Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
  }

  private static Optional<Pattern> pattern(Stream<String> encodings) {
    String alternatives =
        encodings
            .map(encoding ->
                encoding.length() < SUBSTRING_LENGTH_MIN
                    ? WORD_START + Pattern.quote(encoding) + WORD_END
                    : Pattern.quote(encoding))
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
    for (String encoding : encodings) {
      if (encoding.length() >= SUBSTRING_LENGTH_MIN) {
        masked = maskTruncated(masked, encoding);
      }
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
      boolean endsAtTruncation = to == text.length() || ".;".indexOf(text.charAt(to)) >= 0;
      if (endsAtTruncation) {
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
    for (String encoding : byteEncodings) {
      // Regex search is slow, so indexOf finds candidates and the regex confirms them.
      Matcher matcher = bytePattern.orElseThrow().matcher(text).useTransparentBounds(true);
      for (int at = text.indexOf(encoding); at >= 0; at = text.indexOf(encoding, at + 1)) {
        if (matcher.region(at, length).lookingAt()) {
          Arrays.fill(bytes, at, matcher.end(), (byte) '*');
          hasFound = true;
        }
      }
    }
    return hasFound;
  }
}
