package minos.history.read.text;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shortens text from a file so that a message can quote it. */
public final class TextExcerpt {
  private static final int CHARS_MAX = 80;

  private TextExcerpt() {}

  /** Returns at most the first 80 characters. */
  public static String of(String text) {
    if (text.length() <= CHARS_MAX) {
      return text;
    }
    boolean splitsSurrogates = Character.isHighSurrogate(text.charAt(CHARS_MAX - 1));
    return text.substring(0, splitsSurrogates ? CHARS_MAX - 1 : CHARS_MAX) + "...";
  }

  /** Describes a JSON value: strings in quotes, lists and objects only by their type. */
  public static String ofJson(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map -> "an object";
      case List<?> list -> "a list";
      case String text -> "\"" + of(text) + "\"";
      case null, default -> of(String.valueOf(value));
    };
  }
}
