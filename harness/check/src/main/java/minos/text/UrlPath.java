package minos.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Encodes and decodes the paths of URLs. */
public final class UrlPath {
  private static final int UTF8_BYTES_PER_CHARACTER_MAX = 4;

  private UrlPath() {}

  /** Percent-encodes a path, except for its slashes. */
  public static String encode(String path) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : path.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (each & 0xff);
      boolean isSafe = c < 128 && (Character.isLetterOrDigit(c) || "/._-".indexOf(c) >= 0);
      encoded.append(isSafe ? String.valueOf(c) : String.format("%%%02X", (int) c));
    }
    return encoded.toString();
  }

  /** Decodes percent-encoded text; empty if it is malformed or not UTF-8. */
  public static Optional<String> decode(String text) {
    ByteBuffer bytes = ByteBuffer.allocate(UTF8_BYTES_PER_CHARACTER_MAX * text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '%') {
        int high = hexDigit(text, i + 1);
        int low = hexDigit(text, i + 2);
        if (high < 0 || low < 0) {
          return Optional.empty();
        }
        bytes.put((byte) (high * 16 + low));
        i += 2;
      } else {
        String character = Character.toString(text.codePointAt(i));
        bytes.put(character.getBytes(StandardCharsets.UTF_8));
        i += character.length() - 1;
      }
    }
    try {
      return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  private static int hexDigit(String text, int at) {
    return at < text.length() ? Character.digit(text.charAt(at), 16) : -1;
  }
}
