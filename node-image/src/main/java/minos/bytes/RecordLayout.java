package minos.bytes;

import static java.lang.invoke.MethodType.genericMethodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Encodes a record as its components, one after the other. The format names them in their order, so
 * that it does not change with the declaration of the record. Types are inspected once, when the
 * codec is made.
 */
public final class RecordLayout {
  private static final List<Codec<?>> BASIC =
      List.of(
          new Codec<String>(String.class, Encoder::text, Decoder::text),
          new Codec<Long>(long.class, Encoder::varint, Decoder::varint),
          new Codec<Boolean>(boolean.class, Encoder::flag, Decoder::flag));

  /**
   * @param place among the arguments of the constructor
   */
  private record Part(int place, MethodHandle accessor, Codec<Object> codec) {}

  private final List<Part> parts = new ArrayList<>();
  private final MethodHandle constructor;

  /**
   * Makes the codec of a public record.
   *
   * @param order the names of all its components, separated by blanks
   * @param codecs for components other than texts, longs, booleans, lists and optionals
   */
  public static <R> Codec<R> of(Class<R> type, String order, Codec<?>... codecs) {
    try {
      RecordLayout layout = new RecordLayout(type, order, List.of(codecs));
      return new Codec<>(type, layout::write, from -> type.cast(layout.read(from)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(type + " is not public", e);
    }
  }

  private RecordLayout(Class<?> type, String order, List<Codec<?>> codecs)
      throws ReflectiveOperationException {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    List<String> declared = components.stream().map(RecordComponent::getName).toList();
    List<String> named = order.isEmpty() ? List.of() : List.of(order.split(" "));
    if (named.size() != declared.size() || !named.containsAll(declared)) {
      throw new IllegalArgumentException(type + " has " + declared + ", not " + named);
    }
    MethodHandles.Lookup lookup = MethodHandles.publicLookup();
    for (String name : named) {
      int place = declared.indexOf(name);
      MethodHandle accessor = lookup.unreflect(components.get(place).getAccessor());
      Codec<Object> codec = codecOf(components.get(place).getGenericType(), codecs);
      parts.add(new Part(place, accessor.asType(genericMethodType(1)), codec));
    }
    Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    MethodHandle canonical = lookup.unreflectConstructor(type.getConstructor(types));
    constructor =
        canonical
            .asType(genericMethodType(types.length))
            .asSpreader(Object[].class, types.length)
            .asType(genericMethodType(1));
  }

  @SuppressWarnings("unchecked") // a codec is chosen by the type of its values
  private static Codec<Object> codecOf(Type type, List<Codec<?>> given) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return (Codec<Object>)
        Stream.concat(given.stream(), BASIC.stream())
            .filter(codec -> codec.type().equals(raw))
            .findFirst()
            .orElseGet(() -> containerOf(type, given));
  }

  private static Codec<?> containerOf(Type type, List<Codec<?>> given) {
    if (type instanceof ParameterizedType generic) {
      Codec<Object> element = codecOf(generic.getActualTypeArguments()[0], given);
      if (generic.getRawType().equals(List.class)) {
        return new Codec<List<Object>>(
            List.class,
            (to, list) -> to.list(list, each -> element.encode(each, to)),
            from -> List.copyOf(from.list(element.reader())));
      }
      if (generic.getRawType().equals(Optional.class)) {
        return new Codec<Optional<Object>>(
            Optional.class,
            (to, value) -> to.optional(value, it -> element.encode(it, to)),
            from -> from.optional(element.reader()));
      }
    }
    throw new IllegalArgumentException("no codec for " + type);
  }

  private void write(Encoder to, Object record) {
    for (Part part : parts) {
      part.codec.encode(call(part.accessor, record), to);
    }
  }

  private Object read(Decoder from) throws MalformedBytesException {
    Object[] arguments = new Object[parts.size()];
    for (Part part : parts) {
      arguments[part.place] = part.codec.decode(from);
    }
    return call(constructor, arguments);
  }

  private static Object call(MethodHandle handle, Object argument) {
    try {
      return (Object) handle.invokeExact(argument);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("records throw no checked exceptions", e);
    }
  }
}
