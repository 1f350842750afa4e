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
 * list found is reduced by the settled elements.
 */
sealed interface DiscardedOperationEffects {
  /** The effects on a new object: none. */
  static DiscardedOperationEffects nothing(Model<?> model) {
    return switch (model) {
      case GrowOnlySet set -> new Elements(new long[0]);
      case ListAppend list -> new Values(new long[0]);
      default -> new Begun(model);
    };
  }

  /** The model from which later operations can be checked. */
  Model<?> model();

  /**
   * Adds the result of a read, so that the operations before it can be removed; empty if this kind
   * of object does not support that.
   */
  Optional<DiscardedOperationEffects> and(Object found);

  /**
   * Whether the operation adds an element that the object already contains, and so changes nothing.
   */
  default boolean has(Op invocation) {
    return false;
  }

  /**
   * Removes the known elements from the result of a read, so that the check can begin with an empty
   * object; empty if the read lacks such an element.
   */
  default Optional<Op> beyond(Op op) {
    return Optional.of(op);
  }

  /** Converts an operation back; the reverse of {@link #beyond}. */
  default Op whole(Op op) {
    return op;
  }

  /** The estimated memory of the effects. */
  default long bytes() {
    return 0;
  }

  /** What a read of the whole object found; null for other operations. */
  private static @Nullable Object found(Op op) {
    return op.type() == Op.Type.OK && op.f().equals("read") ? op.value() : null;
  }

  private static Op with(Op op, List<?> found) {
    return new Op(
        op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), found, op.extra());
  }

  private static Op withMore(Op op, long[] settled) {
    return found(op) instanceof List<?> more
        ? with(op, Stream.concat(Arrays.stream(settled).boxed(), more.stream()).toList())
        : op;
  }

  /** Converts a list of whole numbers to an array; empty if an element is something else. */
  private static Optional<long[]> numbers(Object found) {
    return found instanceof List<?> all && all.stream().allMatch(Long.class::isInstance)
        ? Optional.of(all.stream().mapToLong(Long.class::cast).toArray())
        : Optional.empty();
  }

  /**
   * The effects on objects other than sets and lists. Only the count of a counter can be stored,
   * and that a stack or a queue is empty again.
   */
  record Begun(Model<?> model) implements DiscardedOperationEffects {
    @Override
    public Optional<DiscardedOperationEffects> and(Object found) {
      if (found instanceof List<?> rest && rest.isEmpty()) {
        return Optional.of(this);
      }
      return model instanceof Counter && found instanceof Long count
          ? Optional.of(new Begun(new Counter(count)))
          : Optional.empty();
    }
  }

  /**
   * The elements of a list whose appends were removed from memory, in order.
   *
   * @param begin never changed
   */
  @SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
  record Values(long[] begin) implements DiscardedOperationEffects {
    @Override
    public Model<?> model() {
      return new ListAppend();
    }

    @Override
    public Optional<DiscardedOperationEffects> and(Object found) {
      return numbers(found)
          .map(more -> {
            long[] longer = Arrays.copyOf(begin, begin.length + more.length);
            System.arraycopy(more, 0, longer, begin.length, more.length);
            return new Values(longer);
          });
    }

    @Override
    public Optional<Op> beyond(Op op) {
      if (!(found(op) instanceof List<?> all)) {
        return Optional.of(op);
      }
      if (all.size() < begin.length) {
        return Optional.empty();
      }
      for (int at = 0; at < begin.length; at++) {
        if (!(all.get(at) instanceof Long value) || value != begin[at]) {
          return Optional.empty();
        }
      }
      return Optional.of(with(op, all.subList(begin.length, all.size())));
    }

    @Override
    public Op whole(Op op) {
      return withMore(op, begin);
    }

    @Override
    public long bytes() {
      return (long) begin.length * Long.BYTES;
    }
  }

  /**
   * The elements of a set whose additions were removed from memory.
   *
   * @param sorted never changed
   */
  @SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
  record Elements(long[] sorted) implements DiscardedOperationEffects {
    @Override
    public Model<?> model() {
      return new GrowOnlySet();
    }

    @Override
    public Optional<DiscardedOperationEffects> and(Object found) {
      return numbers(found)
          .map(more ->
              new Elements(
                  LongStream.concat(Arrays.stream(sorted), Arrays.stream(more))
                      .sorted()
                      .toArray()));
    }

    @Override
    public boolean has(Op invocation) {
      return invocation.f().equals("add") && placeOf(invocation.value()) >= 0;
    }

    private int placeOf(@Nullable Object element) {
      return element instanceof Long number ? Arrays.binarySearch(sorted, number) : -1;
    }

    /** Keeps the second occurrence of an element in the result, so that the check reports it. */
    @Override
    public Optional<Op> beyond(Op op) {
      if (!(found(op) instanceof List<?> all)) {
        return Optional.of(op);
      }
      BitSet seen = new BitSet();
      List<Object> more = new ArrayList<>();
      for (Object element : all) {
        int place = placeOf(element);
        if (place < 0 || seen.get(place)) {
          more.add(element);
        } else {
          seen.set(place);
        }
      }
      return seen.cardinality() == sorted.length ? Optional.of(with(op, more)) : Optional.empty();
    }

    @Override
    public Op whole(Op op) {
      return withMore(op, sorted);
    }

    @Override
    public long bytes() {
      return (long) sorted.length * Long.BYTES;
    }
  }
}
