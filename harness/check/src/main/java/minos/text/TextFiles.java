package minos.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads user-written text files in UTF-8 or UTF-16. */
public final class TextFiles {
  private TextFiles() {}

  /** Thrown if a file is not UTF-8 or UTF-16. The message gives the file, line and fix. */
  public static final class EncodingException extends IllegalArgumentException {
    private EncodingException(Path file, long line, Charset expected) {
      super(file + ":" + line + ": not " + expected + "; save the file as UTF-8");
    }
  }

  /**
   * Reads UTF-8 or UTF-16, without the byte-order mark.
   *
   * @throws EncodingException for other encodings, since a wrong guess would change commands and
   *     names
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Charset charset = charset(bytes);
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    boolean isMalformed =
        charset
            .newDecoder()
            .decode(ByteBuffer.wrap(bytes), decoded, /* endOfInput= */ true)
            .isError();
    String text = decoded.flip().toString();
    if (isMalformed) {
      // Decoding has stopped at the malformed byte.
      long line = 1 + text.chars().filter(each -> each == '\n').count();
      throw new EncodingException(file, line, charset);
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /**
   * Detects the encoding as YAML does: by the byte-order mark, or by the zero byte of an initial
   * ASCII character.
   */
  private static Charset charset(byte[] bytes) {
    if (bytes.length < 2) {
      return StandardCharsets.UTF_8;
    }
    char first = ByteBuffer.wrap(bytes).getChar();
    if (first == 0xFEFF || bytes[0] == 0) {
      return StandardCharsets.UTF_16BE;
    }
    boolean isLittleEndian = first == 0xFFFE || bytes[1] == 0;
    return isLittleEndian ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
  }
}
