package minos.bytes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Builds the codec of a sealed type: a tag byte that identifies the subtype, followed by the
 * content.
 */
public final class CodecTable<T> {
  private final Class<T> type;
  private final String typeName;
  private final Codec<?>[] componentCodecs;
  private final Map<Class<?>, BiConsumer<Encoder, T>> writers = new HashMap<>();
  private final Map<Integer, Decoder.ElementReader<T>> readers = new HashMap<>();

  /**
   * Creates an empty table.
   *
   * @param typeName the name of the type in error messages
   * @param componentCodecs the codecs of components, see {@link RecordLayout#of}
   */
  public CodecTable(Class<T> type, String typeName, Codec<?>... componentCodecs) {
    this.type = type;
    this.typeName = typeName;
    this.componentCodecs = componentCodecs;
  }

  /** Registers a record under a tag, with its component names in encoding order: "key value". */
  public <R extends T> CodecTable<T> add(int tag, Class<R> subtype, String componentOrder) {
    Codec<R> contentCodec = RecordLayout.of(subtype, componentOrder, componentCodecs);
    addWriter(
        subtype,
        (encoder, value) -> {
          encoder.octet(tag);
          contentCodec.encode(value, encoder);
        });
    return addReader(tag, contentCodec::decode);
  }

  /**
   * Registers a wrapper record around another table's type. It is encoded as the wrapped value,
   * with no extra tag.
   */
  public <R extends T, U> CodecTable<T> addWrapper(
      Class<R> subtype, Function<U, R> wrap, Function<R, U> unwrap, CodecTable<U> wrappedTable) {
    Codec<U> contentCodec = wrappedTable.build();
    wrappedTable.readers.forEach(
        (tag, reader) -> addReader(tag, decoder -> wrap.apply(reader.read(decoder))));
    return addWriter(
        subtype, (encoder, value) -> contentCodec.encode(unwrap.apply(value), encoder));
  }

  /** Registers a custom writer for a subtype. The writer must also write the tag. */
  public <R extends T> CodecTable<T> addWriter(Class<R> subtype, BiConsumer<Encoder, R> writer) {
    writers.put(subtype, (encoder, value) -> writer.accept(encoder, subtype.cast(value)));
    return this;
  }

  /** Registers the reader for the content that follows a tag. */
  public CodecTable<T> addReader(int tag, Decoder.ElementReader<T> reader) {
    if (readers.put(tag, reader) != null) {
      throw new IllegalArgumentException("two kinds of " + typeName + " have number " + tag);
    }
    return this;
  }

  /**
   * Builds the codec.
   *
   * @throws IllegalStateException if a permitted subtype was not registered
   */
  public Codec<T> build() {
    requireWriters(type);
    return new Codec<>(type, this::write, this::read);
  }

  private void requireWriters(Class<?> subtype) {
    if (subtype.isSealed()) {
      List.of(subtype.getPermittedSubclasses()).forEach(this::requireWriters);
    } else if (!writers.containsKey(subtype)) {
      throw new IllegalStateException(subtype + " has no number");
    }
  }

  private void write(Encoder encoder, T value) {
    Objects.requireNonNull(writers.get(value.getClass())).accept(encoder, value);
  }

  private T read(Decoder decoder) throws MalformedBytesException {
    int tag = decoder.octet();
    Decoder.ElementReader<T> reader = readers.get(tag);
    if (reader == null) {
      throw decoder.malformed("unknown kind of " + typeName + ": " + tag);
    }
    return reader.read(decoder);
  }
}
