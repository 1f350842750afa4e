package minos.check.online;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.linear.Linearizability;
import minos.check.online.ObjectMonitor.MonitorLimits;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Operation;

/**
 * Checks one object while operations arrive, by rerunning its model's specialized algorithm.
 * Rechecks all kept events whenever their number has grown by a fixed fraction. The total cost is a
 * small multiple of one check.
 *
 * <p>After each check, discards the calls that can no longer matter. For a grow-only set or list,
 * these are the additions that a read has already seen. If the algorithm turns out not to apply,
 * hands the kept events over to another monitor, which also needs the effects of the discarded
 * calls.
 */
final class RecheckingObjectMonitor extends ObjectMonitor {
  /** A recheck requires {@code new events >= kept events / GROWTH_DIVISOR}. */
  private static final int GROWTH_DIVISOR = 8;

  private static final long BYTES_PER_ELEMENT = 24;

  /**
   * {@link #discardedEffects} cannot hold the effects of some calls, and no handover is possible
   * once those are discarded. So such calls stay until this many batches of {@link
   * MonitorLimits#batchEventsMin} events have accumulated.
   */
  private static final int RETAINED_BATCHES = 4;

  // Search budgets, in configurations (search states) that may be tried.
  private static final long BASE_CONFIGURATIONS = 200_000;
  private static final long CONFIGURATIONS_PER_EVENT = 50;
  private static final long EXPLANATION_CONFIGURATIONS_PER_EVENT = 1000;

  private DiscardedOperationEffects discardedEffects;
  private List<Op> keptEvents = new ArrayList<>();

  /** Open operations by process. */
  private final Map<Integer, Op> openInvocations = new HashMap<>();

  private long keptBytes;
  private int sizeAtLastCheck;
  private boolean needsHandOver;

  /** Whether {@link #discardedEffects} contains all effects of the discarded operations. */
  private boolean hasAllEffects = true;

  /**
   * Creates a monitor.
   *
   * @param discardedEffects the effects of earlier operations on the object
   */
  RecheckingObjectMonitor(DiscardedOperationEffects discardedEffects, MonitorLimits limits) {
    super(limits);
    this.discardedEffects = discardedEffects;
  }

  @Override
  void accept(Op op) {
    if (isFinished()) {
      return;
    }
    add(op);
    if (newEventCount() >= Math.max(limits.batchEventsMin(), keptEvents.size() / GROWTH_DIVISOR)) {
      recheck();
    }
    if (keptBytes > limits.memoryBytes()) {
      int keptOperations = keptEvents.size() / 2; // Each has an invocation and a completion.
      String why =
          "the check would have to keep more than %,d operations in memory"
              .formatted(keptOperations);
      uncheckedReason = Optional.of(notCheckedMessage(op.index(), why));
      keptEvents = List.of();
    }
  }

  private int newEventCount() {
    return keptEvents.size() - sizeAtLastCheck;
  }

  private void add(Op op) {
    keptEvents.add(op);
    keptBytes += estimateBytes(op);
    if (op.type() == Op.Type.INVOKE) {
      openInvocations.put(op.process(), op);
    } else {
      openInvocations.remove(op.process());
    }
  }

  private static long estimateBytes(Op op) {
    return BYTES_PER_EVENT
        + (op.value() instanceof Collection<?> elements ? elements.size() * BYTES_PER_ELEMENT : 0);
  }

  @Override
  void checkPending() {
    if (!isFinished() && newEventCount() > keptEvents.size() / GROWTH_DIVISOR) {
      recheck();
    }
  }

  @Override
  void close() {
    if (!isFinished()) {
      recheck();
      checkedEvents += keptEvents.size();
      if (!needsHandOver) {
        keptEvents = List.of();
      }
    }
  }

  DiscardedOperationEffects discardedEffects() {
    return discardedEffects;
  }

  /**
   * The events for another monitor to check. Present only if the algorithm does not apply and no
   * discarded effect was lost.
   */
  Optional<List<Op>> eventsToHandOver() {
    return needsHandOver ? Optional.of(keptEvents) : Optional.empty();
  }

  @Override
  boolean isFinished() {
    return super.isFinished() || needsHandOver;
  }

  private void recheck() {
    if (keptEvents.isEmpty()) {
      return;
    }
    sizeAtLastCheck = keptEvents.size();
    Columns columns = columns();
    CallsByObject callsByObject = new CallsByObject(discardedEffects.model(), columns);
    Optional<SpecializedAlgorithmResult> result = runAlgorithm(callsByObject);
    if (result.isEmpty()) {
      // The algorithm does not apply. Another monitor can take over unless effects were lost.
      needsHandOver = hasAllEffects;
      String why = "a value was written again, which only a check of the whole history supports";
      uncheckedReason =
          hasAllEffects
              ? Optional.empty()
              : Optional.of(notCheckedMessage(keptEvents.getLast().index(), why));
    } else if (result.get().hasContradiction()) {
      violation = Optional.of(findViolation(columns));
      keptEvents = List.of();
    } else {
      observesState |= result.get().observesState();
      discardObsolete(columns, result.get());
      sizeAtLastCheck = keptEvents.size();
    }
  }

  private Optional<SpecializedAlgorithmResult> runAlgorithm(CallsByObject callsByObject) {
    try {
      return SpecializedAlgorithmResult.compute(
          callsByObject,
          limits.searchBudget(BASE_CONFIGURATIONS + CONFIGURATIONS_PER_EVENT * keptEvents.size()));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private Columns columns() {
    // A builder needs a capacity of at least 2.
    ColumnsBuilder builder = new ColumnsBuilder(2 + keptEvents.size());
    keptEvents.forEach(builder::addOrThrow);
    return builder.columns();
  }

  /** Discards operations that no later operation can depend on. */
  private void discardObsolete(Columns columns, SpecializedAlgorithmResult result) {
    Calls calls = result.calls();
    long oldestOpenIndex =
        openInvocations.values().stream().mapToLong(Op::index).min().orElse(Long.MAX_VALUE);
    int firstOpenEvent = 0;
    while (firstOpenEvent < keptEvents.size()
        && keptEvents.get(firstOpenEvent).index() < oldestOpenIndex) {
      firstOpenEvent++;
    }
    // Translate that position to a rank: a position among only the events of the calls.
    int firstOpenRank = 0;
    while (firstOpenRank < calls.events().length
        && calls.positionInColumns(calls.events()[firstOpenRank]) < firstOpenEvent) {
      firstOpenRank++;
    }
    SpecializedAlgorithm.Discardable discardable = result.discardableAtRank().apply(firstOpenRank);
    Optional<DiscardedOperationEffects> newEffects =
        discardable.resultingState().flatMap(discardedEffects::plusReadResult);
    boolean losesEffects = newEffects.isEmpty();
    boolean mustKeepEffects =
        discardable.resultingState().isPresent()
            || keptEvents.size() < RETAINED_BATCHES * limits.batchEventsMin();
    if (discardable.calls().isEmpty() || (losesEffects && mustKeepEffects)) {
      return;
    }
    BitSet retained = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      if (!discardable.calls().get(call)) {
        retained.set(calls.op()[call]);
      }
    }
    retainOnly(columns, retained, newEffects.orElse(discardedEffects));
    hasAllEffects = hasAllEffects && !losesEffects;
  }

  /**
   * Keeps only the retained and the open operations. Strips the elements of the discarded
   * operations from the reads that remain.
   */
  private void retainOnly(Columns columns, BitSet retained, DiscardedOperationEffects newEffects) {
    List<Op> remainingEvents = new ArrayList<>();
    for (int at = 0; at < keptEvents.size(); at++) {
      int operation = columns.operationAt(at);
      Op op = keptEvents.get(at);
      boolean isOpenAndNeeded =
          columns.outcome(operation) == Columns.OPEN && !newEffects.isRedundantAdd(op);
      if (retained.get(operation) || isOpenAndNeeded) {
        Op original = discardedEffects.restoreElements(op);
        remainingEvents.add(newEffects.stripElements(original).orElseThrow());
      }
    }
    openInvocations.values().removeIf(newEffects::isRedundantAdd);
    checkedEvents += keptEvents.size() - remainingEvents.size();
    keptBytes = remainingEvents.stream().mapToLong(RecheckingObjectMonitor::estimateBytes).sum();
    keptEvents = remainingEvents;
    discardedEffects = newEffects;
  }

  /**
   * Finds the first non-linearizable operation. If that takes too long, blames the last successful
   * operation.
   */
  private LinearizabilityViolation findViolation(Columns columns) {
    long configurations =
        BASE_CONFIGURATIONS + EXPLANATION_CONFIGURATIONS_PER_EVENT * keptEvents.size();
    return Linearizability.ofRecorded(discardedEffects.model())
        .check(columns, limits.budgetFactory().apply(configurations))
        .parts()
        .getFirst()
        .counterexample()
        .map(counterexample ->
            new LinearizabilityViolation(counterexample.refused(), counterexample.possible()))
        .orElseGet(() ->
            new LinearizabilityViolation(lastSuccessful(columns), /* possibleStates= */ List.of()));
  }

  private static Operation lastSuccessful(Columns columns) {
    for (int event = columns.events() - 1; ; event--) {
      int operation = columns.operationAt(event);
      if (columns.completed(operation) == event && columns.isOk(operation)) {
        return columns.operation(operation);
      }
    }
  }

  @Override
  boolean isCaughtUp() {
    return isFinished() || sizeAtLastCheck == keptEvents.size();
  }
}
