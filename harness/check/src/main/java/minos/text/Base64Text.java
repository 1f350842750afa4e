package minos.text;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Converts between a UTF-8 string and its base64 form. */
public final class Base64Text {
  private Base64Text() {}

  public static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Decodes base64 to a string.
   *
   * @throws IllegalArgumentException if the argument is not base64
   */
  public static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
