package minos.check.calls;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.RecordFields;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a state as a hash key and estimates its size. It computes a hash of its own, since Java
 * hashes a map or set by summing: bank states such as {@code {a=1, b=9}} and {@code {a=2, b=8}}
 * would collide.
 */
final class HashedState {
  /**
   * Whether a record uses the {@code hashCode} that the compiler generates, recognized by being
   * final. Only such a record is hashed by its components, since a custom {@code equals} may ignore
   * some of them.
   */
  private static final ClassValue<Boolean> HAS_DEFAULT_HASH =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Stream.of(type.getDeclaredMethods())
              .anyMatch(
                  it -> it.getName().equals("hashCode") && Modifier.isFinal(it.getModifiers()));
        }
      };

  /** Limits recursion: a linked list of records would overflow the stack. */
  private static final int DEPTH_MAX = 8;

  private final Object state;
  private final int hash;
  private int elementCount;

  HashedState(Object state) {
    this.state = state;
    this.hash = Long.hashCode(hashOf(state, DEPTH_MAX));
  }

  int elementCount() {
    return elementCount;
  }

  /** Hashes a part of the state, and adds its size to {@link #elementCount}. */
  private long hashOf(@Nullable Object part, int remainingDepth) {
    if (part == null) {
      return 0;
    }
    elementCount += elementsOf(part);
    boolean usesOwnHashCode =
        remainingDepth == 0 || part instanceof Number || part instanceof String;
    return mix(usesOwnHashCode ? part.hashCode() : hashOfParts(part, remainingDepth - 1));
  }

  private long hashOfParts(Object whole, int remainingDepth) {
    long combined = 0;
    if (whole instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        combined +=
            mix(
                31 * hashOf(entry.getKey(), remainingDepth)
                    + hashOf(entry.getValue(), remainingDepth));
      }
    } else if (whole instanceof Set<?> set) {
      for (Object element : set) {
        combined += hashOf(element, remainingDepth);
      }
    } else if (whole instanceof List<?> list) {
      for (Object element : list) {
        combined = 31 * combined + hashOf(element, remainingDepth);
      }
    } else if (whole instanceof Record recordValue
        && HAS_DEFAULT_HASH.get(recordValue.getClass())) {
      combined =
          RecordFields.of(recordValue)
              .map(fields -> hashOfParts(fields, remainingDepth))
              .orElseGet(() -> (long) recordValue.hashCode());
    } else {
      combined = whole.hashCode();
    }
    return combined;
  }

  /** A rough size in list elements: eight characters count as one, and a map entry as four. */
  private static int elementsOf(Object part) {
    if (part instanceof Number) {
      return 0;
    }
    return switch (part) {
      case CharSequence text -> text.length() / 8;
      case Collection<?> container -> container.size();
      case Map<?, ?> container -> 4 * container.size();
      case Optional<?> optional -> optional.map(HashedState::elementsOf).orElse(1);
      default -> 1;
    };
  }

  private static long mix(long value) {
    long mixed = (value + 1) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 32)) * 0xBF58476D1CE4E5B9L;
    return mixed ^ (mixed >>> 29);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof HashedState hashed && state.equals(hashed.state);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
