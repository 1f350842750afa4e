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
   * A shorter secret, such as {@code pw}, is masked only as a whole word: it is part of too many
   * others. The client of MySQL takes it without a space, as {@code -ppw}.
   */
  private static final int DISTINCT_LENGTH = 8;

  /**
   * Messages quote only the beginning of a long answer; this much of a secret is recognized at its
   * end.
   */
  private static final int CUT_OFF_LENGTH = 5;

  private final List<String> forms;

  /** The same in UTF-8, with a character for each byte. */
  private final List<String> byteForms;

  private final Optional<Pattern> inTexts;
  private final Optional<Pattern> inBytes;

  public Secrets(Collection<String> values) {
    this.forms =
        values.stream()
            .filter(value -> !value.isBlank())
            .flatMap(Secrets::forms)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    this.inTexts = pattern(forms.stream());
    this.byteForms =
        forms.stream()
            .map(form ->
                new String(form.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
            .toList();
    this.inBytes = pattern(byteForms.stream());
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
    String any =
        forms
            .map(form ->
                form.length() < DISTINCT_LENGTH
                    ? "(?:(?<![A-Za-z0-9])|(?<= -p))" + Pattern.quote(form) + "(?![A-Za-z0-9])"
                    : Pattern.quote(form))
            .collect(Collectors.joining("|"));
    return any.isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(any));
  }

  public boolean isEmpty() {
    return inTexts.isEmpty();
  }

  /** Replaces each secret in a text with {@code ***}. */
  public String mask(String text) {
    String masked = inTexts.map(secret -> secret.matcher(text).replaceAll("***")).orElse(text);
    for (String form : forms) {
      masked = form.length() < DISTINCT_LENGTH ? masked : withoutCutOff(masked, form);
    }
    return masked;
  }

  /**
   * Masks the beginning of a secret where a quotation ends: at the end of the text, or of a clause.
   */
  private static String withoutCutOff(String text, String secret) {
    String begin = secret.substring(0, CUT_OFF_LENGTH);
    for (int from = text.indexOf(begin); from >= 0; from = text.indexOf(begin, from + 1)) {
      int to = from;
      while (to < text.length()
          && to - from < secret.length()
          && text.charAt(to) == secret.charAt(to - from)) {
        to++;
      }
      if (to == text.length() || ".;".indexOf(text.charAt(to)) >= 0) {
        return text.substring(0, from) + "***" + withoutCutOff(text.substring(to), secret);
      }
    }
    return text;
  }

  /**
   * Overwrites each secret among the first bytes of an array with stars; all else stays in its
   * place.
   *
   * @return whether there was one
   */
  public boolean maskInPlace(byte[] bytes, int length) {
    String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    boolean hasFound = false;
    for (String form : byteForms) {
      // The pattern only confirms a place, since searching with it is slow.
      Matcher secret = inBytes.orElseThrow().matcher(text).useTransparentBounds(true);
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
