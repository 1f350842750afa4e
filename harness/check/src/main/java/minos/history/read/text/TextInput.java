package minos.history.read.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.format.MalformedHistoryException;

/** Reads bytes one by one and collects them in tokens; keeps line and column for error messages. */
public final class TextInput {
  public static final int END = -1;

  private static final int CHUNK_BYTES = 1 << 16;
  private static final int LOOKAHEAD_BYTES = 1 << 12;

  private final InputStream in;
  private final String file;
  private byte[] buffer;
  private int limit;
  private int position;
  private boolean atEof;

  /** File offset of the buffer's first byte. */
  private long bufferOffset;

  private long line = 1;

  /** File offset of the current line, adjusted for multi-byte characters. */
  private long lineStart;

  private byte[] token = new byte[64];
  private int tokenLength;
  private boolean isTokenAscii = true;

  /**
   * Creates an input that reads a stream.
   *
   * @param file the file name to show in messages
   */
  public TextInput(InputStream in, String file) {
    this.in = in;
    this.file = file;
    this.buffer = new byte[CHUNK_BYTES];
  }

  /** Creates an input that reads a part of a line. */
  public TextInput(byte[] line, int from, int length, String file, long lineNumber, long column) {
    this.in = InputStream.nullInputStream();
    this.file = file;
    this.buffer = line;
    this.position = from;
    this.limit = from + length;
    this.atEof = true;
    this.line = lineNumber;
    this.lineStart = from + 1 - column; // so that column() starts at the given column
  }

  /** The current line, from 1. */
  public long line() {
    return line;
  }

  /** The current column, from 1. */
  public long column() {
    return bufferOffset + position - lineStart + 1;
  }

  /** Creates an error with the current position. */
  public MalformedHistoryException malformed(String problem) {
    return new MalformedHistoryException(file, line, column(), problem);
  }

  /** Creates an error for a limit exceeded at the current position. */
  public MalformedHistoryException limitExceeded(String what) {
    return new MalformedHistoryException.LimitExceeded(
        file, line, column(), InputLimits.exceededMessage(what));
  }

  /** Begins an empty token. */
  public void beginToken() {
    tokenLength = 0;
    isTokenAscii = true;
  }

  /**
   * Adds a byte to the token.
   *
   * @param tokenKind the kind of token, for the error message if it is too long
   */
  public void appendToToken(int c, String tokenKind) throws MalformedHistoryException {
    if (tokenLength == InputLimits.BYTES_MAX) {
      throw limitExceeded(tokenKind + " of more than 50 MB");
    }
    if (tokenLength == token.length) {
      token = Arrays.copyOf(token, 2 * tokenLength);
    }
    isTokenAscii &= c < 0x80;
    token[tokenLength++] = (byte) c;
  }

  /** Removes blanks and carriage returns from the end of the token. */
  public void stripTokenEnd() {
    while (tokenLength > 0 && (token[tokenLength - 1] == '\r' || token[tokenLength - 1] == ' ')) {
      tokenLength--;
    }
  }

  public String token() throws MalformedHistoryException {
    if (isTokenAscii) {
      return new String(token, 0, tokenLength, StandardCharsets.ISO_8859_1);
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(token, 0, tokenLength);
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw malformed("not UTF-8, expected text");
    }
  }

  public int peek() throws IOException {
    boolean isAvailable = position < limit || fill();
    return isAvailable ? buffer[position] & 0xff : END;
  }

  public int peekSecond() throws IOException {
    if (position + 1 >= limit) {
      fill();
    }
    return position + 1 < limit ? buffer[position + 1] & 0xff : END;
  }

  public int read() throws IOException {
    int c = peek();
    if (c != END) {
      position++;
      if (c == '\n') {
        line++;
        lineStart = bufferOffset + position;
      } else if (isUtf8Continuation(c)) {
        lineStart++; // A character is one column, however many bytes it has.
      }
    }
    return c;
  }

  private static boolean isUtf8Continuation(int c) {
    return (c & 0xc0) == 0x80;
  }

  /**
   * Skips a byte-order mark and returns whether there was one. Concatenated files can have one in
   * the middle.
   */
  public boolean skipByteOrderMark() throws IOException {
    boolean beginsLikeMark = peek() == 0xef && peekSecond() == 0xbb;
    boolean mayBeMark = beginsLikeMark && (position + 2 < limit || fill());
    if (!mayBeMark) {
      return false;
    }
    int length = LineReader.byteOrderMarkLength(buffer, position, limit);
    position += length;
    lineStart += length;
    return length > 0;
  }

  /**
   * Skips to the next line that begins like an EDN form. Used after a syntax error, when the
   * nesting depth is unknown.
   */
  public void skipToLikelyForm() throws IOException {
    boolean isAtForm = false;
    while (peek() != END && !isAtForm) {
      isAtForm = read() == '\n' && "{#(".indexOf(peekAfterBlanks()) >= 0;
    }
  }

  private int peekAfterBlanks() throws IOException {
    while (peek() == ' ' || peek() == '\t') {
      read();
    }
    return peek();
  }

  /** Reads the rest of the buffer; meant for an input that holds a single line. */
  public String readRest() {
    String text = new String(buffer, position, limit - position, StandardCharsets.UTF_8);
    position = limit;
    return text;
  }

  /** Lets a fast scanner read the buffered bytes. */
  public void exposeBufferTo(FastScanner scanner) throws IOException {
    if (limit - position < LOOKAHEAD_BYTES) {
      fill();
    }
    scanner.reset(buffer, position, limit);
  }

  /** Continues at the position where the fast scanner stopped. */
  public void advanceTo(int end) {
    for (int at = LineReader.findNewline(buffer, position, end);
        at < end;
        at = LineReader.findNewline(buffer, at + 1, end)) {
      line++;
      lineStart = bufferOffset + at + 1;
    }
    position = end;
  }

  /** Reads more bytes; false if there are none. */
  private boolean fill() throws IOException {
    if (atEof) {
      return false;
    }
    System.arraycopy(buffer, position, buffer, 0, limit - position);
    limit -= position;
    bufferOffset += position;
    position = 0;
    int read = in.read(buffer, limit, buffer.length - limit);
    atEof = read < 0;
    limit += Math.max(0, read);
    return read > 0;
  }
}
