package minos.check.proof;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Proof that an object is not linearizable: a few operations that contradict each other, and the
 * rule that they break. {@link CertificateCheck} confirms it.
 */
public sealed interface Certificate {

  /** The operations that contradict each other. */
  default List<Operation> operations() {
    return switch (this) {
      case UnwrittenValue it -> concat(it.writes, it.reader);
      case Overwritten it -> concat(it.sources, it.intervening, it.reader);
      case Reappeared it ->
          concat(it.source, it.earlierRead, it.intervening, it.reader).stream().distinct().toList();
      case Disagreement it -> concat(it.writes, it.one, it.other);
      case RemovedTooOften it -> concat(it.sources, it.removals);
      case Overtaken it ->
          Stream.of(
                  it.earlierEnqueues,
                  it.openDequeues,
                  it.eventualDequeue.stream().toList(),
                  List.of(it.enqueue, it.dequeue))
              .flatMap(List::stream)
              .toList();
      case NeverEmpty it -> concat(it.addsAndRemovals, it.dequeue);
      case PoppedFromBelow it -> concat(it.pushes, it.pops);
      case NotSmallest it -> concat(it.addsAndRemovals, it.dequeue);
      case HeldTwice it -> List.of(it.first, it.second);
      case TokenDidNotIncrease it -> List.of(it.earlier, it.later);
      case Lost it -> List.of(it.add, it.read);
      case IncompatibleReads it -> concat(it.writes, it.one, it.other);
      case Shrunk it -> List.of(it.earlier, it.later);
      case Misordered it -> List.of(it.first, it.second, it.read);
      case Miscounted it -> concat(concat(it.additions, it.baseline.stream().toList()), it.read);
      case NoOrder it -> it.operations;
      case InProse it -> it.operations;
    };
  }

  /** The name of the anomaly in two or three words, such as {@code stale read}. */
  default String anomalyName() {
    return ObjectAnomalyType.of(this).title();
  }

  /**
   * An operation read a value that no operation had written by then.
   *
   * @param value the value or element read; null is nil
   * @param writes the likely source, if any: a failed write, a later write, or a write of a similar
   *     value, such as "1" for 1
   */
  record UnwrittenValue(Operation reader, @Nullable Object value, List<Operation> writes)
      implements Certificate {}

  /**
   * An operation read a value that had definitely been overwritten.
   *
   * @param sources all possible writers of the value; empty for the initial value
   * @param intervening a write or read of another value, after all sources and before the stale
   *     read
   */
  record Overwritten(
      Operation reader,
      @Nullable Object value,
      List<Operation> sources,
      Operation intervening,
      Evidence evidence)
      implements Certificate {
    /** What proves that the value had been replaced. */
    public enum Evidence {
      /** A write of another value, which somebody read. */
      SEEN_WRITE,
      /** A write of another value that nobody read. */
      UNSEEN_WRITE,
      /**
       * A lost write: on every node that answered afterwards, the last read returned the old value.
       */
      LOST_WRITE,
      /** A read of another value. */
      READ
    }

    /**
     * Upgrades the evidence to {@link Evidence#LOST_WRITE} if every node's last read is stale,
     * which replication lag cannot explain.
     *
     * @param history all operations on the object; their completions name the node that answered
     */
    Overwritten markedIfLost(List<Operation> history) {
      long writeCompletion = intervening.completion().map(Op::index).orElse(Long.MAX_VALUE);
      long readCompletion = reader.completion().map(Op::index).orElse(Long.MAX_VALUE);
      boolean hasReadAfterStaleRead = false;
      // Whether each node's last read is stale; null if it served no read after the write.
      Map<Object, @Nullable Boolean> isStaleByNode = new HashMap<>();
      for (Operation operation : history) {
        Object node = operation.completion().map(op -> op.extra().get("node")).orElse(null);
        if (node == null || !operation.isOk()) {
          continue;
        }
        boolean isRead = operation.f().equals(reader.f());
        if (isRead && operation.invocation().index() > writeCompletion) {
          isStaleByNode.put(
              node, Objects.equals(operation.completion().orElseThrow().value(), value));
          hasReadAfterStaleRead |= operation.invocation().index() > readCompletion;
        } else {
          isStaleByNode.putIfAbsent(node, null);
        }
      }
      boolean allLastReadsAreStale =
          isStaleByNode.containsValue(true) && !isStaleByNode.containsValue(false);
      boolean everyNodeWasRead = !isStaleByNode.containsValue(null);
      // If only the leader answers, the node that accepted the write may never answer again.
      // So not every node must have been read if some read began after the stale one ended.
      boolean isLost =
          evidence != Evidence.READ
              && allLastReadsAreStale
              && (everyNodeWasRead || hasReadAfterStaleRead);
      return isLost
          ? new Overwritten(reader, value, sources, intervening, Evidence.LOST_WRITE)
          : this;
    }
  }

  /**
   * A value reappeared: it was read, replaced, and read again, but written only once.
   *
   * @param source the only possible writer; empty for the initial value
   * @param earlierRead a read of the value before {@code intervening} began, or {@code intervening}
   *     itself if it also read the value, as a compare-and-set does
   * @param intervening a write or read of another value before the stale read began
   */
  record Reappeared(
      Operation reader,
      @Nullable Object value,
      List<Operation> source,
      Operation earlierRead,
      Operation intervening)
      implements Certificate {}

  /**
   * Two reads found different values, although each value had been written before the other read
   * began.
   *
   * @param writes all operations that may have written either value
   */
  record Disagreement(Operation one, Operation other, List<Operation> writes)
      implements Certificate {}

  /**
   * A value was removed more often than it was added.
   *
   * @param sources all operations that may have added it
   * @param removals operations that certainly removed it
   */
  record RemovedTooOften(@Nullable Object value, List<Operation> sources, List<Operation> removals)
      implements Certificate {
    /** The removal that is one too many. */
    Operation excessRemoval() {
      return removals.getLast();
    }

    /** How often the value had been added. */
    int timesAdded() {
      return removals.size() - 1;
    }
  }

  /**
   * A value was dequeued before values that were definitely enqueued earlier.
   *
   * @param enqueue the value's enqueue
   * @param dequeue the value's dequeue
   * @param earlierEnqueues earlier enqueues whose values had no known dequeue when {@code dequeue}
   *     returned
   * @param openDequeues dequeues that may have removed some, but not all, of the earlier values
   * @param eventualDequeue the eventual dequeue of the overtaken value, if known
   */
  record Overtaken(
      Operation enqueue,
      Operation dequeue,
      List<Operation> earlierEnqueues,
      List<Operation> openDequeues,
      Optional<Operation> eventualDequeue)
      implements Certificate {}

  /**
   * A dequeue or pop found the object empty, although it was non-empty throughout that operation.
   *
   * @param addsAndRemovals the operations that added or removed the values present
   */
  record NeverEmpty(Operation dequeue, List<Operation> addsAndRemovals) implements Certificate {}

  /**
   * A value was popped while another value was above it. The stack was never empty between the
   * first push's return and the last pop's invocation, so one value must have stayed at the bottom
   * throughout. But none of the values was in the stack for that whole time.
   *
   * @param pushes in return order; each value was still present when the next push returned
   * @param pops the known pops of these values
   */
  record PoppedFromBelow(List<Operation> pushes, List<Operation> pops) implements Certificate {}

  /**
   * A priority queue returned a value although it held a smaller value throughout the dequeue.
   *
   * @param addsAndRemovals the enqueues and dequeues of the smaller values
   */
  record NotSmallest(Operation dequeue, List<Operation> addsAndRemovals) implements Certificate {}

  /** Two operations acquired a lock, and nobody released it in between. */
  record HeldTwice(Operation first, Operation second) implements Certificate {}

  /** A fencing token is not greater than an earlier one. */
  record TokenDidNotIncrease(Operation earlier, Operation later) implements Certificate {}

  /**
   * A read missed an element that was added earlier and cannot have been removed.
   *
   * @param read a read of all elements, or a lookup of this element
   */
  record Lost(Operation add, Operation read) implements Certificate {}

  /** Two reads of a grow-only set or list each lack an element that the other found. */
  record IncompatibleReads(Operation one, Operation other, List<Operation> writes)
      implements Certificate {}

  /** A read lacks an element that an earlier read had found. */
  record Shrunk(Operation earlier, Operation later) implements Certificate {}

  /**
   * A read found an element, but an element that was added earlier is missing or comes after it.
   */
  record Misordered(Operation first, Operation second, Operation read) implements Certificate {}

  /**
   * A counter read is outside the bounds that the additions allow.
   *
   * @param baseline an earlier read from which the additions are counted; empty to count from the
   *     initial value
   * @param bound the violated lower or upper bound on the number of additions; -1 if no number of
   *     additions gives the result
   * @param isTooHigh whether the read counts too many additions, which may be negative
   * @param additions some of the additions
   */
  record Miscounted(
      Operation read,
      Optional<Operation> baseline,
      long bound,
      boolean isTooHigh,
      List<Operation> additions)
      implements Certificate {}

  /**
   * These operations have no linearization, regardless of all other operations.
   *
   * @param refused the non-linearizable operation; operations still open at its return may or may
   *     not have happened
   * @param possibleStates the object's possible states at that point
   * @param hasUnlistedStates whether that list is incomplete; the operation is illegal in the
   *     unlisted states too
   */
  record NoOrder(
      List<Operation> operations,
      Operation refused,
      List<String> possibleStates,
      boolean hasUnlistedStates)
      implements Certificate {

    /** Whether the object was certainly in one of the named states. */
    boolean listsAllStates() {
      return !possibleStates.isEmpty() && !hasUnlistedStates;
    }
  }

  /**
   * A contradiction described only in prose, such as a cycle of transactions.
   *
   * @param explanation the explaining sentence
   * @param isTitled whether to prefix the sentence with the rule's name
   */
  record InProse(
      String anomalyName, List<Operation> operations, Reason explanation, boolean isTitled)
      implements Certificate {
    /** Creates a certificate from a whole sentence. */
    public InProse(String anomalyName, List<Operation> operations, String sentence) {
      this(anomalyName, operations, Reason.of(sentence), /* isTitled= */ false);
    }
  }

  private static List<Operation> concat(List<Operation> some, Operation... more) {
    return concat(some, List.of(more));
  }

  private static List<Operation> concat(List<Operation> some, List<Operation> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
