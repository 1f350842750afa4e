package minos.bytes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Builds the codec of a sealed type: a byte with the number of the kind, then its content. */
public final class CodecTable<T> {
  private final Class<T> type;
  private final String noun;
  private final Codec<?>[] parts;
  private final Map<Class<?>, BiConsumer<Encoder, T>> writers = new HashMap<>();
  private final Map<Integer, Decoder.ElementReader<T>> readers = new HashMap<>();

  /**
   * @param noun names the type in errors
   * @param parts the codecs of components, see {@link RecordLayout#of}
   */
  public CodecTable(Class<T> type, String noun, Codec<?>... parts) {
    this.type = type;
    this.noun = noun;
    this.parts = parts;
  }

  /** Adds a record, whose components are written in this order. */
  public <R extends T> CodecTable<T> kind(int number, Class<R> kind, String order) {
    Codec<R> content = RecordLayout.of(kind, order, parts);
    writes(kind, (to, value) -> content.encode(value, to.octet(number)));
    return reads(number, content::decode);
  }

  /** Adds a record that only holds a value of another table, whose numbers are its own. */
  public <R extends T, U> CodecTable<T> wrapper(
      Class<R> kind, Function<U, R> wrap, Function<R, U> unwrap, CodecTable<U> table) {
    Codec<U> content = table.codec();
    table.readers.forEach((number, reader) -> reads(number, from -> wrap.apply(reader.read(from))));
    return writes(kind, (to, value) -> content.encode(unwrap.apply(value), to));
  }

  /** Adds the writer of an irregular kind, which writes the number, too. */
  public <R extends T> CodecTable<T> writes(Class<R> kind, BiConsumer<Encoder, R> writer) {
    writers.put(kind, (to, value) -> writer.accept(to, kind.cast(value)));
    return this;
  }

  /** Adds the reader of what follows a number. */
  public CodecTable<T> reads(int number, Decoder.ElementReader<T> reader) {
    if (readers.put(number, reader) != null) {
      throw new IllegalArgumentException("two kinds of " + noun + " have number " + number);
    }
    return this;
  }

  /**
   * @throws IllegalStateException if the type permits a record that was not added
   */
  public Codec<T> codec() {
    requireAll(type);
    return new Codec<>(type, this::write, this::read);
  }

  private void requireAll(Class<?> kind) {
    if (kind.isSealed()) {
      List.of(kind.getPermittedSubclasses()).forEach(this::requireAll);
    } else if (!writers.containsKey(kind)) {
      throw new IllegalStateException(kind + " has no number");
    }
  }

  private void write(Encoder to, T value) {
    Objects.requireNonNull(writers.get(value.getClass())).accept(to, value);
  }

  private T read(Decoder from) throws MalformedBytesException {
    int number = from.octet();
    Decoder.ElementReader<T> reader = readers.get(number);
    if (reader == null) {
      throw from.malformed("unknown kind of " + noun + ": " + number);
    }
    return reader.read(from);
  }
}
