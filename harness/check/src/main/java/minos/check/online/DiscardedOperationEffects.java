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
 * Summarizes the operations that were checked and discarded. Later operations are checked as if the
 * object were new. Example: after adds of 1 and 2 are discarded, a read of [1, 2, 3] is checked as
 * [3]. Supports sets, lists, counters, and empty stacks or queues.
 *
 * @param model the model against which later operations are checked
 * @param elements a list's elements in order, or a set's in ascending order; never changed
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardedOperationEffects(Model<?> model, long[] elements) {
  static DiscardedOperationEffects none(Model<?> model) {
    return new DiscardedOperationEffects(model, new long[0]);
  }

  /**
   * A copy that includes a read's result, so that earlier operations can be discarded; empty if
   * unsupported for this model.
   */
  Optional<DiscardedOperationEffects> plusReadResult(Object readResult) {
    if (model instanceof Counter && readResult instanceof Long count) {
      return Optional.of(none(new Counter(count)));
    }
    if (!(readResult instanceof List<?> newElements) || !canSummarize(newElements)) {
      return Optional.empty();
    }
    LongStream all =
        LongStream.concat(
            Arrays.stream(elements), newElements.stream().mapToLong(Long.class::cast));
    return Optional.of(
        new DiscardedOperationEffects(model, (isSet() ? all.sorted() : all).toArray()));
  }

  private boolean canSummarize(List<?> newElements) {
    boolean isGrowOnly = isSet() || model instanceof ListAppend;
    return newElements.isEmpty()
        || (isGrowOnly && newElements.stream().allMatch(Long.class::isInstance));
  }

  /** Whether the operation adds an element that a set already contains, and so changes nothing. */
  boolean isRedundantAdd(Op invocation) {
    return isSet() && invocation.f().equals("add") && indexInSet(invocation.value()) >= 0;
  }

  /**
   * Strips {@link #elements} from a read's result, so that the check can start from an empty
   * object. Returns empty if the read lacks one of them.
   */
  Optional<Op> stripElements(Op op) {
    if (elements.length == 0 || !(readResult(op) instanceof List<?> readElements)) {
      return Optional.of(op);
    }
    return (isSet() ? stripFromSet(readElements) : stripFromList(readElements)).map(op::withValue);
  }

  /** The inverse of {@link #stripElements}. */
  Op restoreElements(Op op) {
    return elements.length > 0 && readResult(op) instanceof List<?> newElements
        ? op.withValue(
            Stream.concat(Arrays.stream(elements).boxed(), newElements.stream()).toList())
        : op;
  }

  /** The estimated memory of the effects. */
  long estimatedBytes() {
    return (long) elements.length * Long.BYTES;
  }

  private boolean isSet() {
    return model instanceof GrowOnlySet;
  }

  private Optional<List<?>> stripFromList(List<?> readElements) {
    for (int at = 0; at < elements.length; at++) {
      boolean matches =
          at < readElements.size()
              && readElements.get(at) instanceof Long value
              && value == elements[at];
      if (!matches) {
        return Optional.empty();
      }
    }
    return Optional.of(readElements.subList(elements.length, readElements.size()));
  }

  /** Strips each known element only once, so that the check still reports duplicates. */
  private Optional<List<?>> stripFromSet(List<?> readElements) {
    BitSet seen = new BitSet();
    List<Object> newElements = new ArrayList<>();
    for (Object element : readElements) {
      int index = indexInSet(element);
      if (index < 0 || seen.get(index)) {
        newElements.add(element);
      } else {
        seen.set(index);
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
}
