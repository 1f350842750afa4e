package minos.check.online;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.history.Op;
import minos.model.Counter;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * What earlier operations have left in an object, after the operations themselves were removed from
 * memory. Later operations are checked as if the object began then, so what reads of a whole set or
 * list found is reduced by the settled elements. Of other objects, only the count of a counter can
 * be stored, and that a stack or a queue is empty again.
 *
 * @param model from which later operations can be checked
 * @param elements of a list in their order, or of a set in ascending order; never changed
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardedOperationEffects(Model<?> model, long[] elements) {
  /** The effects on a new object: none. */
  static DiscardedOperationEffects nothing(Model<?> model) {
    return new DiscardedOperationEffects(model, new long[0]);
  }

  /**
   * Adds the result of a read, so that the operations before it can be removed; empty if this kind
   * of object does not support that.
   */
  Optional<DiscardedOperationEffects> and(Object found) {
    if (model instanceof Counter && found instanceof Long count) {
      return Optional.of(nothing(new Counter(count)));
    }
    boolean grows = isSet() || model instanceof ListAppend;
    if (!(found instanceof List<?> more)
        || !(more.isEmpty() || (grows && more.stream().allMatch(Long.class::isInstance)))) {
      return Optional.empty();
    }
    LongStream all =
        LongStream.concat(Arrays.stream(elements), more.stream().mapToLong(Long.class::cast));
    return Optional.of(
        new DiscardedOperationEffects(model, (isSet() ? all.sorted() : all).toArray()));
  }

  /** Whether the operation adds an element that a set already contains, and so changes nothing. */
  boolean has(Op invocation) {
    return isSet() && invocation.f().equals("add") && placeInSet(invocation.value()) >= 0;
  }

  /**
   * Removes the known elements from the result of a read, so that the check can begin with an empty
   * object; empty if the read lacks such an element.
   */
  Optional<Op> beyond(Op op) {
    if (elements.length == 0 || !(found(op) instanceof List<?> all)) {
      return Optional.of(op);
    }
    return (isSet() ? restOfSet(all) : restOfList(all)).map(rest -> with(op, rest));
  }

  /** Converts an operation back; the reverse of {@link #beyond}. */
  Op whole(Op op) {
    return elements.length > 0 && found(op) instanceof List<?> more
        ? with(op, Stream.concat(Arrays.stream(elements).boxed(), more.stream()).toList())
        : op;
  }

  /** The estimated memory of the effects. */
  long bytes() {
    return (long) elements.length * Long.BYTES;
  }

  private boolean isSet() {
    return model instanceof GrowOnlySet;
  }

  private Optional<List<?>> restOfList(List<?> all) {
    for (int at = 0; at < elements.length; at++) {
      if (at == all.size() || !(all.get(at) instanceof Long value) || value != elements[at]) {
        return Optional.empty();
      }
    }
    return Optional.of(all.subList(elements.length, all.size()));
  }

  /** Keeps the second occurrence of an element in the result, so that the check reports it. */
  private Optional<List<?>> restOfSet(List<?> all) {
    BitSet seen = new BitSet();
    List<Object> more = new ArrayList<>();
    for (Object element : all) {
      int place = placeInSet(element);
      if (place < 0 || seen.get(place)) {
        more.add(element);
      } else {
        seen.set(place);
      }
    }
    return seen.cardinality() == elements.length ? Optional.of(more) : Optional.empty();
  }

  private int placeInSet(@Nullable Object element) {
    return element instanceof Long number ? Arrays.binarySearch(elements, number) : -1;
  }

  /** What a read of the whole object found; null for other operations. */
  private static @Nullable Object found(Op op) {
    return op.type() == Op.Type.OK && op.f().equals("read") ? op.value() : null;
  }

  private static Op with(Op op, List<?> found) {
    return new Op(
        op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), found, op.extra());
  }
}
