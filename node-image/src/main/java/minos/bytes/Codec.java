package minos.bytes;

import java.util.function.BiConsumer;

/**
 * Encodes and decodes the values of one type.
 *
 * @param type the class of the values; {@link RecordLayout} uses it to find the codec of a record
 *     component
 */
public record Codec<T>(
    Class<?> type, BiConsumer<Encoder, T> writer, Decoder.ElementReader<T> reader) {
  public void encode(T value, Encoder encoder) {
    writer.accept(encoder, value);
  }

  public T decode(Decoder decoder) throws MalformedBytesException {
    return reader.read(decoder);
  }

  public byte[] toBytes(T value) {
    Encoder encoder = new Encoder();
    encode(value, encoder);
    return encoder.toBytes();
  }

  /** Decodes exactly one value; fails on trailing bytes. */
  public T fromBytes(byte[] bytes) throws MalformedBytesException {
    Decoder decoder = new Decoder(bytes);
    T value = decode(decoder);
    decoder.requireEnd();
    return value;
  }
}
