package minos.run.ballast;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.Client;
import minos.generate.Generator.Invocation;
import org.jspecify.annotations.Nullable;

/**
 * A value of the ballast (background writes), such as {@code k4000017v523-Qm3x...}. It is derived
 * from its key and version, so a run need not store what it wrote.
 *
 * @param version the number of the write within the run, starting at 1
 * @param bytes the length of the value; 0 for an integer-only store, which gets just the version
 */
record BallastValue(long key, int version, int bytes) {
  private static final byte[] LETTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789".getBytes(US_ASCII);

  /** Captures 523 from {@code k4000017v523-Qm3x} and from {@code 523}. */
  private static final Pattern VERSION = Pattern.compile("(?:k\\d+v)?(\\d{1,9})(?:-|$)");

  /** The value to write; padded with random letters, so that a store cannot compress it away. */
  Object content() {
    if (bytes == 0) {
      return (long) version;
    }
    String prefix = "k" + key + "v" + version + "-";
    byte[] padding = new byte[Math.max(0, bytes - prefix.length())];
    new SplittableRandom(version).nextBytes(padding);
    for (int at = 0; at < padding.length; at++) {
      // Scale the random byte (0 to 255) to an index into LETTERS.
      padding[at] = LETTERS[Byte.toUnsignedInt(padding[at]) * LETTERS.length / 256];
    }
    return prefix.concat(new String(padding, US_ASCII));
  }

  /** Compares as strings, since stores may return integers as strings. */
  boolean matches(@Nullable Object readValue) {
    return readValue != null && readValue.toString().equals(content().toString());
  }

  /** Parses the version from a value; empty if it does not begin like a ballast value. */
  static OptionalInt versionOf(Object readValue) {
    Matcher start = VERSION.matcher(readValue.toString());
    return start.lookingAt()
        ? OptionalInt.of(Integer.parseInt(start.group(1)))
        : OptionalInt.empty();
  }

  Invocation writeRequest() {
    return request("write", key, content());
  }

  static Invocation readRequest(long key) {
    return request("read", key, null);
  }

  static Invocation deleteRequest(long key) {
    return request("delete", key, null);
  }

  private static Invocation request(String f, long key, @Nullable Object value) {
    return new Invocation(f, key, value, Map.of(Client.BALLAST, true));
  }

  /** Describes what a read has returned, in a few words. */
  static String describe(@Nullable Object readValue) {
    if (readValue == null) {
      return "nothing";
    }
    String text = readValue.toString();
    return text.length() <= 30
        ? "'" + text + "'"
        : String.format(Locale.ROOT, "'%.24s...' (%,d characters)", text, text.length());
  }

  /** Says where a read differs from this value, if {@link #describe} shows both alike. */
  String hiddenDifferenceTo(@Nullable Object readValue) {
    if (!describe(readValue).equals(describe(content()))) {
      return "";
    }
    int index =
        Arrays.mismatch(
            content().toString().toCharArray(), String.valueOf(readValue).toCharArray());
    return String.format(Locale.ROOT, ", which differs at character %,d", index + 1);
  }

  /** Shortens a long string for tables; the hash distinguishes strings with the same prefix. */
  static @Nullable Object abbreviate(@Nullable Object value) {
    return value instanceof String text && text.length() > 40
        ? String.format(
            Locale.ROOT, "%.14s... (length %d, #%08x)", text, text.length(), text.hashCode())
        : value;
  }
}
