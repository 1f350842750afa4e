package minos.bytes;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Encodes a record as its components, one after the other. The caller lists the components by name,
 * so reordering the record's declaration does not change the encoding. Types are inspected once,
 * when the codec is created.
 */
public final class RecordLayout {
  private static final List<Codec<?>> BASIC_CODECS =
      List.of(
          new Codec<String>(String.class, Encoder::string, Decoder::string),
          new Codec<Long>(long.class, Encoder::varint, Decoder::varint),
          new Codec<Boolean>(boolean.class, Encoder::flag, Decoder::flag));

  /**
   * A component of the record.
   *
   * @param argumentIndex its index among the arguments of the constructor
   */
  private record ComponentCodec(int argumentIndex, Method accessor, Codec<Object> codec) {}

  private final List<ComponentCodec> fields = new ArrayList<>();
  private final Constructor<?> constructor;

  /**
   * Creates the codec of a public record.
   *
   * @param order the names of all its components, separated by spaces
   * @param codecs the codecs for components other than strings, longs, booleans, lists and
   *     optionals
   */
  public static <R> Codec<R> of(Class<R> type, String order, Codec<?>... codecs) {
    try {
      RecordLayout layout = new RecordLayout(type, order, List.of(codecs));
      return new Codec<>(type, layout::write, decoder -> type.cast(layout.read(decoder)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(type + " is not public", e);
    }
  }

  private RecordLayout(Class<?> type, String order, List<Codec<?>> codecs)
      throws ReflectiveOperationException {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    List<String> declared = components.stream().map(RecordComponent::getName).toList();
    List<String> listed = order.isEmpty() ? List.of() : List.of(order.split(" "));
    boolean listsEachOnce = listed.size() == declared.size() && listed.containsAll(declared);
    if (!listsEachOnce) {
      throw new IllegalArgumentException(type + " has " + declared + ", not " + listed);
    }
    for (String name : listed) {
      int argumentIndex = declared.indexOf(name);
      Codec<Object> codec = codecOf(components.get(argumentIndex).getGenericType(), codecs);
      fields.add(
          new ComponentCodec(argumentIndex, components.get(argumentIndex).getAccessor(), codec));
    }
    Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    constructor = type.getConstructor(types);
  }

  @SuppressWarnings("unchecked") // a codec is chosen by the type of its values
  private static Codec<Object> codecOf(Type type, List<Codec<?>> customCodecs) {
    Type rawType = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return (Codec<Object>)
        Stream.concat(customCodecs.stream(), BASIC_CODECS.stream())
            .filter(codec -> codec.type().equals(rawType))
            .findFirst()
            .orElseGet(() -> containerCodec(type, customCodecs));
  }

  private static Codec<?> containerCodec(Type type, List<Codec<?>> customCodecs) {
    if (type instanceof ParameterizedType generic) {
      Codec<Object> elementCodec = codecOf(generic.getActualTypeArguments()[0], customCodecs);
      if (generic.getRawType().equals(List.class)) {
        return new Codec<List<Object>>(
            List.class,
            (encoder, list) -> encoder.list(list, each -> elementCodec.encode(each, encoder)),
            decoder -> List.copyOf(decoder.list(elementCodec.reader())));
      }
      if (generic.getRawType().equals(Optional.class)) {
        return new Codec<Optional<Object>>(
            Optional.class,
            (encoder, value) -> encoder.optional(value, it -> elementCodec.encode(it, encoder)),
            decoder -> decoder.optional(elementCodec.reader()));
      }
    }
    throw new IllegalArgumentException("no codec for " + type);
  }

  private void write(Encoder encoder, Object record) {
    try {
      for (ComponentCodec field : fields) {
        field.codec.encode(field.accessor.invoke(record), encoder);
      }
    } catch (ReflectiveOperationException e) {
      throw unwrapCause(e);
    }
  }

  private Object read(Decoder decoder) throws MalformedBytesException {
    Object[] arguments = new Object[fields.size()];
    for (ComponentCodec field : fields) {
      arguments[field.argumentIndex] = field.codec.decode(decoder);
    }
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw unwrapCause(e);
    }
  }

  /** Returns the exception that the record itself threw, for example to reject a decoded value. */
  private static RuntimeException unwrapCause(ReflectiveOperationException e) {
    if (e.getCause() instanceof Error error) {
      throw error;
    }
    return e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
  }
}
