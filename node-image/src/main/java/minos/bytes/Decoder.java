package minos.bytes;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decodes values that an {@link Encoder} wrote. Checks every count against the number of bytes
 * left.
 */
public final class Decoder {
  /** Java decodes invalid UTF-8 to this character, but valid text can contain it, too. */
  private static final char REPLACEMENT = '\uFFFD';

  private final byte[] bytes;
  private int position;

  public Decoder(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Reads an unsigned byte. */
  public int octet() throws MalformedBytesException {
    if (position == bytes.length) {
      throw malformed("unexpected end");
    }
    return bytes[position++] & 0xFF;
  }

  /** Reads an LEB128 varint: seven bits per byte, lowest first. The last byte has no high bit. */
  public long varint() throws MalformedBytesException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int nextByte = octet();
      boolean overflows = shift == 63 && nextByte > 1;
      if (overflows) {
        break;
      }
      value |= (long) (nextByte & 0x7F) << shift;
      if (nextByte < 0x80) {
        return value;
      }
    }
    throw malformed("number with more than 64 bits");
  }

  /**
   * Reads an element count. Each element takes at least one byte, so the count cannot exceed the
   * remaining bytes.
   */
  public int readCount() throws MalformedBytesException {
    long count = varint();
    int remaining = bytes.length - position;
    if (count < 0 || count > remaining) {
      throw malformed("count of " + count + " exceeds the " + remaining + " bytes left");
    }
    return (int) count;
  }

  public byte[] blob() throws MalformedBytesException {
    int length = readCount();
    position += length;
    return Arrays.copyOfRange(bytes, position - length, position);
  }

  public String string() throws MalformedBytesException {
    int length = readCount();
    String text = new String(bytes, position, length, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0) {
      requireValidUtf8(ByteBuffer.wrap(bytes, position, length));
    }
    position += length;
    return text;
  }

  private void requireValidUtf8(ByteBuffer utf8) throws MalformedBytesException {
    try {
      CharBuffer ignored = StandardCharsets.UTF_8.newDecoder().decode(utf8);
    } catch (CharacterCodingException e) {
      throw malformed("text is not valid UTF-8");
    }
  }

  public boolean flag() throws MalformedBytesException {
    int flag = octet();
    if (flag > 1) {
      throw malformed("flag with value " + flag);
    }
    return flag == 1;
  }

  public Optional<String> optionalString() throws MalformedBytesException {
    return optional(Decoder::string);
  }

  public <T> Optional<T> optional(ElementReader<T> valueReader) throws MalformedBytesException {
    return flag() ? Optional.of(valueReader.read(this)) : Optional.empty();
  }

  /** Reads one value, such as an element of a list. */
  public interface ElementReader<T> {
    T read(Decoder from) throws MalformedBytesException;
  }

  /** Reads a count, and then that many elements. */
  public <T> List<T> list(ElementReader<T> elementReader) throws MalformedBytesException {
    int count = readCount();
    List<T> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      elements.add(elementReader.read(this));
    }
    return elements;
  }

  public boolean isAtEnd() {
    return position == bytes.length;
  }

  /** Fails unless all bytes have been read; to be called last. */
  public void requireEnd() throws MalformedBytesException {
    if (position < bytes.length) {
      throw malformed((bytes.length - position) + " extra bytes at the end");
    }
  }

  /** Creates an exception for an invalid value; the message includes the position. */
  public MalformedBytesException malformed(String problem) {
    return new MalformedBytesException(problem + " (byte " + position + ")");
  }
}
