package minos.check.online;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import minos.check.Budget;
import minos.check.linear.SpecializedAlgorithms;
import minos.check.search.SearchBudget;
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
 * DiscardedOperationEffects}.
 */
final class AdaptiveObjectMonitor implements ObjectMonitor {
  private static final int OPEN_MANY = 40;

  /** The number of events from which on a specialized algorithm is faster. */
  static final int EVENTS_MIN = 256;

  /** Estimated memory for an object without its elements. */
  private static final long OBJECT_BYTES = 4_000;

  private final LongFunction<SearchBudget> efforts;
  private final LongFunction<Budget> budgets;
  private final long memoryBytes;
  private final int eventsMin;
  private final Map<Integer, Op> open = new HashMap<>();
  private DiscardedOperationEffects settled;
  private ObjectMonitor following;
  private boolean mayWiden;

  /** The number of events that were skipped, or checked by an earlier monitor of this object. */
  private long judgedBefore;

  private boolean observed;
  private long lastIndex;

  /** A read that lacks elements that the object certainly contains. */
  private Optional<LinearizabilityViolation> contradiction = Optional.empty();

  /**
   * @param efforts limits for a number of configurations
   * @param budgets likewise
   * @param memoryBytes for kept events
   * @param eventsMin fewer events are not checked with a specialized algorithm until {@link #look}
   */
  AdaptiveObjectMonitor(
      Model<?> model,
      LongFunction<SearchBudget> efforts,
      LongFunction<Budget> budgets,
      long memoryBytes,
      int eventsMin) {
    settled = DiscardedOperationEffects.nothing(model);
    this.efforts = efforts;
    this.budgets = budgets;
    this.memoryBytes = memoryBytes;
    this.eventsMin = eventsMin;
    mayWiden = model instanceof OneValue;
    following = hasOwnAlgorithm(model) ? gathered() : inParts(settled.model());
  }

  private static boolean hasOwnAlgorithm(Model<?> model) {
    return model instanceof Elements || SpecializedAlgorithms.existsFor(model);
  }

  private RecheckingObjectMonitor gathered() {
    return new RecheckingObjectMonitor(settled, efforts, budgets, memoryBytes, eventsMin);
  }

  private <S> SegmentedObjectMonitor<S> inParts(Model<S> same) {
    return new SegmentedObjectMonitor<>(same, efforts, memoryBytes);
  }

  @Override
  public void take(Op op) {
    Op invocation = invocation(op);
    lastIndex = op.index();
    if (contradiction.isPresent()) {
      return;
    }
    if (settled.has(invocation)) {
      judgedBefore++;
      return;
    }
    Optional<Op> beyond = settled.beyond(op);
    if (beyond.isEmpty()) {
      refuse(new Operation(invocation, Optional.of(op)));
      return;
    }
    following.take(beyond.get());
    if (mayWiden
        && open.size() > OPEN_MANY
        && following instanceof SegmentedObjectMonitor<?> parts) {
      mayWiden = false;
      parts.uncut().ifPresent(events -> follow(gathered(), events));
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
      contradiction = Optional.of(new LinearizabilityViolation(read, List.of(), 0));
    }
  }

  private void follow(ObjectMonitor next, List<Op> events) {
    judgedBefore += following.judged();
    observed |= following.observes();
    following = next;
    events.forEach(following::take);
  }

  /** Continues in segments if the specialized algorithm does not apply. */
  private void settle() {
    if (following instanceof RecheckingObjectMonitor gathered) {
      settled = gathered.settled();
      gathered.givenBack().ifPresent(events -> follow(inParts(settled.model()), events));
    }
  }

  @Override
  public void look() {
    following.look();
    settle();
  }

  @Override
  public void close() {
    following.close();
    if (following instanceof RecheckingObjectMonitor gathered && gathered.givenBack().isPresent()) {
      settle();
      following.close();
    }
  }

  @Override
  public boolean isIdle() {
    return following.isIdle();
  }

  /** The estimated memory of elements that are stored instead of the operations that added them. */
  long settledBytes() {
    return settled.bytes() == 0 ? 0 : OBJECT_BYTES + settled.bytes();
  }

  /** The estimated memory of a segment that was too hard to check; 0 if there is none. */
  long postponedBytes() {
    return following instanceof SegmentedObjectMonitor<?> parts ? parts.postponedBytes() : 0;
  }

  /** Stops checking the object, because its events need too much memory. */
  void giveUp() {
    if (following instanceof SegmentedObjectMonitor<?> parts && parts.postponedBytes() > 0) {
      parts.giveUp();
    }
  }

  /** Whether all events have been checked and no operation is open. */
  boolean isExplained() {
    return open.isEmpty() && isIdle() && violation().isEmpty() && unjudged().isEmpty();
  }

  /** Index of the last event. */
  long lastIndex() {
    return lastIndex;
  }

  @Override
  public Optional<LinearizabilityViolation> violation() {
    return following.violation().map(this::asRecorded).or(() -> contradiction);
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
  public Optional<String> unjudged() {
    return following.unjudged();
  }

  @Override
  public boolean observes() {
    return observed || following.observes();
  }

  @Override
  public long judged() {
    return judgedBefore + following.judged();
  }
}
