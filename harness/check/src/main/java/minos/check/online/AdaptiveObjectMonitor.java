package minos.check.online;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.check.linear.SpecializedAlgorithms;
import minos.history.Op;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.Model;
import minos.model.OneValue;

/**
 * Checks one object while operations arrive, with the best method for it: {@link
 * RecheckingObjectMonitor} if there is a specialized algorithm for its model, otherwise {@link
 * SegmentedObjectMonitor}. Registers are also checked in segments, unless so many operations are
 * open at once that there is never a moment without one.
 *
 * <p>What forgotten operations left is removed from later results, see {@link
 * DiscardedOperationEffects}. The inherited fields hold what the current monitor does not know: the
 * events that were skipped or that an earlier monitor checked, a read that lacks elements which the
 * object certainly contains, and that the object was evicted.
 */
final class AdaptiveObjectMonitor extends ObjectMonitor {
  private static final int OPEN_MANY = 40;

  /** Estimated memory for an object without its elements. */
  private static final long OBJECT_BYTES = 4_000;

  private final Map<Integer, Op> open = new HashMap<>();
  private DiscardedOperationEffects settled;
  private ObjectMonitor current;
  private boolean mayWiden;

  private boolean isEvicted;
  private long lastIndex;

  AdaptiveObjectMonitor(Model<?> model, MonitorLimits limits) {
    super(limits);
    settled = DiscardedOperationEffects.nothing(model);
    mayWiden = model instanceof OneValue;
    current =
        model instanceof Elements || SpecializedAlgorithms.existsFor(model)
            ? new RecheckingObjectMonitor(settled, limits)
            : new SegmentedObjectMonitor<>(model, limits);
  }

  @Override
  void take(Op op) {
    Op invocation = invocation(op);
    lastIndex = op.index();
    if (isEvicted && unjudged.isEmpty()) {
      String why = "the object had not been used for long, so its state was removed from memory";
      unjudged = Optional.of(notChecked(op.index(), why));
    }
    if (isOver()) {
      return;
    }
    if (settled.has(invocation)) {
      judged++;
      return;
    }
    Optional<Op> beyond = settled.beyond(op);
    if (beyond.isEmpty()) {
      refuse(new Operation(invocation, Optional.of(op)));
      return;
    }
    current.take(beyond.get());
    if (mayWiden && open.size() > OPEN_MANY && current instanceof SegmentedObjectMonitor<?> parts) {
      mayWiden = false;
      parts
          .uncut()
          .ifPresent(events -> follow(new RecheckingObjectMonitor(settled, limits), events));
    }
    settle();
  }

  private Op invocation(Op op) {
    if (op.type() == Op.Type.INVOKE) {
      open.put(op.process(), op);
      return op;
    }
    return Objects.requireNonNull(
        open.remove(op.process()), () -> "completion without invocation: " + op);
  }

  /** Reports a read, unless there was an earlier contradiction. */
  private void refuse(Operation read) {
    close();
    if (violation().isEmpty()) {
      violation = Optional.of(new LinearizabilityViolation(read, List.of(), 0));
    }
  }

  private void follow(ObjectMonitor next, List<Op> events) {
    judged += current.judged();
    observes |= current.observes();
    current = next;
    events.forEach(current::take);
  }

  /** Continues in segments if the specialized algorithm does not apply. */
  private void settle() {
    if (current instanceof RecheckingObjectMonitor rechecking) {
      settled = rechecking.settled();
      rechecking
          .givenBack()
          .ifPresent(
              events -> follow(new SegmentedObjectMonitor<>(settled.model(), limits), events));
    }
  }

  @Override
  void look() {
    current.look();
    settle();
  }

  @Override
  void close() {
    current.close();
    if (current instanceof RecheckingObjectMonitor rechecking
        && rechecking.givenBack().isPresent()) {
      settle();
      current.close();
    }
  }

  @Override
  boolean isIdle() {
    return current.isIdle();
  }

  /** The estimated memory of elements that are stored instead of the operations that added them. */
  long settledBytes() {
    return settled.bytes() == 0 ? 0 : OBJECT_BYTES + settled.bytes();
  }

  /** The estimated memory of a segment that was too hard to check; 0 if there is none. */
  long postponedBytes() {
    return current instanceof SegmentedObjectMonitor<?> parts ? parts.postponedBytes() : 0;
  }

  /** Stops checking the object, because its events need too much memory. */
  void giveUp() {
    if (current instanceof SegmentedObjectMonitor<?> parts && parts.postponedBytes() > 0) {
      parts.giveUp();
    }
  }

  /** Whether all events have been checked and no operation is open. */
  boolean isExplained() {
    return open.isEmpty() && isIdle() && violation().isEmpty() && unjudged().isEmpty();
  }

  /** Forgets the elements of an explained object, so that further operations cannot be checked. */
  void evict() {
    isEvicted = true;
    settled = DiscardedOperationEffects.nothing(settled.model());
    follow(new RecheckingObjectMonitor(settled, limits), List.of());
  }

  /** Index of the last event. */
  long lastIndex() {
    return lastIndex;
  }

  @Override
  Optional<LinearizabilityViolation> violation() {
    return current.violation().map(this::asRecorded).or(() -> violation);
  }

  /**
   * Adds the elements of removed operations back to a violation; leaves out the possible states,
   * which lack these elements.
   */
  private LinearizabilityViolation asRecorded(LinearizabilityViolation found) {
    Operation refused = found.refused();
    return settled.bytes() == 0
        ? found
        : new LinearizabilityViolation(
            new Operation(refused.invocation(), refused.completion().map(settled::whole)),
            List.of(),
            found.seenNanos());
  }

  @Override
  Optional<String> unjudged() {
    return unjudged.or(current::unjudged);
  }

  @Override
  boolean observes() {
    return observes || current.observes();
  }

  @Override
  long judged() {
    return judged + current.judged();
  }
}
