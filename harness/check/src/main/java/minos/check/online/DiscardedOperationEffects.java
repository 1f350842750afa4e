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
 * The effects of earlier operations on an object, kept after the operations were removed from
 * memory. Later operations are checked as if the object were new, so the known elements are
 * stripped from reads of a whole set or list. For other objects, only a counter's value can be
 * stored, or that a stack or queue is empty again.
 *
 * @param model the model against which later operations are checked
 * @param elements the elements of a list in their order, or of a set in ascending order; never
 *     changed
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
  Optional<DiscardedOperationEffects> withRead(Object readResult) {
    if (model instanceof Counter && readResult instanceof Long count) {
      return Optional.of(nothing(new Counter(count)));
    }
    boolean grows = isSet() || model instanceof ListAppend;
    if (!(readResult instanceof List<?> newElements)
        || !(newElements.isEmpty()
            || (grows && newElements.stream().allMatch(Long.class::isInstance)))) {
      return Optional.empty();
    }
    LongStream all =
        LongStream.concat(
            Arrays.stream(elements), newElements.stream().mapToLong(Long.class::cast));
    return Optional.of(
        new DiscardedOperationEffects(model, (isSet() ? all.sorted() : all).toArray()));
  }

  /** Whether the operation adds an element that a set already contains, and so changes nothing. */
  boolean isRedundantAdd(Op invocation) {
    return isSet() && invocation.f().equals("add") && indexInSet(invocation.value()) >= 0;
  }

  /**
   * Removes the known elements from the result of a read, so that the check can begin with an empty
   * object; empty if the read lacks such an element.
   */
  Optional<Op> stripKnown(Op op) {
    if (elements.length == 0 || !(readResult(op) instanceof List<?> all)) {
      return Optional.of(op);
    }
    return (isSet() ? restOfSet(all) : restOfList(all)).map(rest -> withValue(op, rest));
  }

  /** Converts an operation back; the reverse of {@link #stripKnown}. */
  Op restoreKnown(Op op) {
    return elements.length > 0 && readResult(op) instanceof List<?> newElements
        ? withValue(
            op, Stream.concat(Arrays.stream(elements).boxed(), newElements.stream()).toList())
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
    List<Object> newElements = new ArrayList<>();
    for (Object element : all) {
      int place = indexInSet(element);
      if (place < 0 || seen.get(place)) {
        newElements.add(element);
      } else {
        seen.set(place);
      }
    }
    return seen.cardinality() == elements.length ? Optional.of(newElements) : Optional.empty();
  }

  private int indexInSet(@Nullable Object element) {
    return element instanceof Long number ? Arrays.binarySearch(elements, number) : -1;
  }

  /** What a read of the whole object found; null for other operations. */
  private static @Nullable Object readResult(Op op) {
    return op.type() == Op.Type.OK && op.f().equals("read") ? op.value() : null;
  }

  private static Op withValue(Op op, List<?> readResult) {
    return new Op(
        op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), readResult, op.extra());
  }
}
