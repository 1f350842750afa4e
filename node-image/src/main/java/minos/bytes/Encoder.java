package minos.bytes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

/** Encodes values one after the other; {@link Decoder} reads them in the same order. */
public final class Encoder {
  private static final int MAX_VARINT_BYTES = 10;

  private byte[] bytes = new byte[64];
  private int size;

  /** Writes an unsigned byte. */
  public Encoder octet(int value) {
    ensureCapacity(1);
    bytes[size++] = (byte) value;
    return this;
  }

  /** Writes an LEB128 varint. Small numbers are short; negative numbers take ten bytes. */
  public Encoder varint(long value) {
    ensureCapacity(MAX_VARINT_BYTES);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) ((rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
    return this;
  }

  /** Writes length-prefixed bytes. */
  public Encoder blob(byte[] value) {
    return varint(value.length).raw(value);
  }

  /** Writes bytes without a length prefix. */
  public Encoder raw(byte[] value) {
    ensureCapacity(value.length);
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
    return this;
  }

  /** Writes a string in UTF-8, preceded by its length in bytes. */
  public Encoder string(String value) {
    return blob(value.getBytes(StandardCharsets.UTF_8));
  }

  public Encoder flag(boolean value) {
    return octet(value ? 1 : 0);
  }

  public Encoder optionalString(Optional<String> value) {
    return optional(value, this::string);
  }

  /** Writes a flag, and then the value if there is one. */
  public <T> Encoder optional(Optional<T> value, Consumer<T> writer) {
    flag(value.isPresent());
    value.ifPresent(writer);
    return this;
  }

  /** Writes a count, and then each element; see {@link Decoder#list}. */
  public <T> Encoder list(Collection<T> elements, Consumer<T> writer) {
    varint(elements.size());
    elements.forEach(writer);
    return this;
  }

  /** The number of bytes so far. */
  public int size() {
    return size;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  private void ensureCapacity(int extraBytes) {
    if (size + extraBytes > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + extraBytes));
    }
  }
}
