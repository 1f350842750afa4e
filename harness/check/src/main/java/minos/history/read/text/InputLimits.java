package minos.history.read.text;

import java.util.Optional;
import minos.history.JsonValueNormalizer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Size limits, far above any real history. Without them, a file that is not a history could exhaust
 * memory before it is rejected.
 */
public final class InputLimits {
  /** The maximum number of bytes in a line, a string or a cell. */
  public static final int BYTES_MAX = 50_000_000;

  private static final int JSON_DEPTH_MAX = 1_000;

  /** The same limits for JSON. */
  public static final StreamReadConstraints JSON_CONSTRAINTS =
      StreamReadConstraints.builder()
          .maxNestingDepth(JSON_DEPTH_MAX)
          .maxStringLength(BYTES_MAX)
          .maxNumberLength(JsonValueNormalizer.DIGITS_MAX)
          .build();

  private InputLimits() {}

  /** Formats a message such as {@code a line of more than 50 MB, the limit}. */
  static String exceededMessage(String limitDescription) {
    return limitDescription + ", the limit";
  }

  /** Names the limit that the JSON exceeds; empty for any other error. */
  public static Optional<String> exceededMessage(JacksonException e) {
    if (!(e instanceof StreamConstraintsException)) {
      return Optional.empty();
    }
    String message = String.valueOf(e.getOriginalMessage());
    String limitDescription = "a name that is too long";
    if (message.contains("nesting")) {
      limitDescription = "more than %,d nested brackets".formatted(JSON_DEPTH_MAX);
    } else if (message.startsWith("String")) {
      limitDescription = "a string of more than 50 MB";
    } else if (message.startsWith("Number")) {
      limitDescription = JsonValueNormalizer.TOO_MANY_DIGITS;
    }
    return Optional.of(exceededMessage(limitDescription));
  }
}
