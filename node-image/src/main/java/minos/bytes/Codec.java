package minos.bytes;

import java.util.function.BiConsumer;

/**
 * Encodes and decodes the values of one type.
 *
 * @param type the class of the values; {@link RecordLayout} uses it to find the codec of a
 *     component
 */
public record Codec<T>(
    Class<?> type, BiConsumer<Encoder, T> writer, Decoder.ElementReader<T> reader) {
  public void encode(T value, Encoder to) {
    writer.accept(to, value);
  }

  public T decode(Decoder from) throws MalformedBytesException {
    return reader.read(from);
  }

  public byte[] toBytes(T value) {
    Encoder to = new Encoder();
    encode(value, to);
    return to.toBytes();
  }

  /** Decodes exactly one value; fails on trailing bytes. */
  public T fromBytes(byte[] bytes) throws MalformedBytesException {
    Decoder from = new Decoder(bytes);
    T value = decode(from);
    from.requireEnd();
    return value;
  }
}
