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
import minos.check.special.SpecializedAlgorithm;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Operation;

/**
 * Checks one object repeatedly while operations arrive, with the specialized algorithm for its
 * model. All kept events are checked again whenever their number has grown by a fixed fraction,
 * which takes a few times as long as checking them once. Then calls that no later call can depend
 * on are discarded; for grow-only sets and lists, these are all additions that some read has seen.
 */
final class RecheckingObjectMonitor extends ObjectMonitor {
  /** A new check needs at least as many new events as the number of kept events divided by this. */
  private static final int GROWTH_DIVISOR = 8;

  private static final long BYTES_PER_ELEMENT = 24;

  /**
   * Events whose effects cannot be stored are kept up to this multiple of {@code eventsMin}, so
   * that another monitor can take over.
   */
  private static final int RETENTION_FACTOR = 4;

  private static final long BASE_CONFIGURATIONS = 200_000;
  private static final long CONFIGURATIONS_PER_EVENT = 50;
  private static final long EXPLANATION_CONFIGURATIONS_PER_EVENT = 1000;

  private DiscardedOperationEffects discarded;
  private List<Op> kept = new ArrayList<>();

  /** Open operations by process. */
  private final Map<Integer, Op> open = new HashMap<>();

  private long bytes;
  private int sizeAtLastCheck;
  private boolean isUnsupported;

  /** Whether {@link #discarded} contains all effects of the forgotten operations. */
  private boolean hasAllEffects = true;

  /**
   * Creates a monitor.
   *
   * @param discarded the effects of earlier operations on the object
   */
  RecheckingObjectMonitor(DiscardedOperationEffects discarded, MonitorLimits limits) {
    super(limits);
    this.discarded = discarded;
  }

  @Override
  void accept(Op op) {
    if (isFinished()) {
      return;
    }
    add(op);
    if (kept.size() - sizeAtLastCheck
        >= Math.max(limits.eventsMin(), kept.size() / GROWTH_DIVISOR)) {
      recheck();
    }
    if (bytes > limits.memoryBytes()) {
      String why =
          "the check would have to keep more than %,d operations in memory"
              .formatted(kept.size() / 2);
      uncheckedReason = Optional.of(notChecked(op.index(), why));
      kept = List.of();
    }
  }

  private void add(Op op) {
    kept.add(op);
    bytes += bytes(op);
    if (op.type() == Op.Type.INVOKE) {
      open.put(op.process(), op);
    } else {
      open.remove(op.process());
    }
  }

  private static long bytes(Op op) {
    return BYTES_PER_EVENT
        + (op.value() instanceof Collection<?> all ? all.size() * BYTES_PER_ELEMENT : 0);
  }

  @Override
  void checkPending() {
    if (!isFinished() && kept.size() - sizeAtLastCheck > kept.size() / GROWTH_DIVISOR) {
      recheck();
    }
  }

  @Override
  void close() {
    if (!isFinished()) {
      recheck();
      checkedEvents += kept.size();
      kept = isUnsupported ? kept : List.of();
    }
  }

  /** What the removed operations have left in the object. */
  DiscardedOperationEffects discarded() {
    return discarded;
  }

  /**
   * Returns all stored events if the algorithm does not support them and the effects of all removed
   * events are known; otherwise empty.
   */
  Optional<List<Op>> eventsToHandOver() {
    return isUnsupported ? Optional.of(kept) : Optional.empty();
  }

  @Override
  boolean isFinished() {
    return super.isFinished() || isUnsupported;
  }

  private void recheck() {
    if (kept.isEmpty()) {
      return;
    }
    sizeAtLastCheck = kept.size();
    Columns columns = columns();
    CallsByObject callsByObject = new CallsByObject(discarded.model(), columns);
    Optional<SpecializedAlgorithmResult> result = runAlgorithm(callsByObject);
    if (result.isEmpty()) {
      isUnsupported = hasAllEffects;
      String why = "a value was written again, which only a check of the whole history supports";
      uncheckedReason =
          hasAllEffects ? Optional.empty() : Optional.of(notChecked(kept.getLast().index(), why));
    } else if (result.get().contradicts()) {
      violation = Optional.of(violation(columns));
      kept = List.of();
    } else {
      observes |= result.get().observes();
      forget(columns, result.get());
      sizeAtLastCheck = kept.size();
    }
  }

  private Optional<SpecializedAlgorithmResult> runAlgorithm(CallsByObject callsByObject) {
    try {
      return SpecializedAlgorithmResult.of(
          callsByObject,
          limits.searchBudget(BASE_CONFIGURATIONS + CONFIGURATIONS_PER_EVENT * kept.size()));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private Columns columns() {
    ColumnsBuilder builder = new ColumnsBuilder(2 + kept.size());
    kept.forEach(builder::addOrThrow);
    return builder.columns();
  }

  /** Forgets operations that no later one can depend on. */
  private void forget(Columns columns, SpecializedAlgorithmResult result) {
    Calls calls = result.calls();
    long oldestOpenIndex = open.values().stream().mapToLong(Op::index).min().orElse(Long.MAX_VALUE);
    int firstOpenEvent = 0;
    while (firstOpenEvent < kept.size() && kept.get(firstOpenEvent).index() < oldestOpenIndex) {
      firstOpenEvent++;
    }
    int rank = 0;
    while (rank < calls.events().length
        && calls.positionInColumns(calls.events()[rank]) < firstOpenEvent) {
      rank++;
    }
    SpecializedAlgorithm.Forgettable forgettable = result.forgettable().apply(rank);
    Optional<DiscardedOperationEffects> after =
        forgettable.resultingState().flatMap(discarded::withRead);
    boolean losesEffects = after.isEmpty();
    if (forgettable.calls().isEmpty()
        || (losesEffects
            && (forgettable.resultingState().isPresent()
                || kept.size() < RETENTION_FACTOR * limits.eventsMin()))) {
      return;
    }
    BitSet retained = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      if (!forgettable.calls().get(call)) {
        retained.set(calls.op()[call]);
      }
    }
    keep(columns, retained, after.orElse(discarded));
    hasAllEffects &= !losesEffects;
  }

  /**
   * Keeps some operations and the open ones, and removes the effects of all others from their
   * results.
   */
  private void keep(Columns columns, BitSet retained, DiscardedOperationEffects after) {
    List<Op> rest = new ArrayList<>();
    for (int at = 0; at < kept.size(); at++) {
      int operation = columns.event(at) >> 1;
      Op op = kept.get(at);
      boolean isOpen = columns.outcome(operation) == Columns.OPEN && !after.isRedundantAdd(op);
      if (retained.get(operation) || isOpen) {
        rest.add(after.stripKnown(discarded.restoreKnown(op)).orElseThrow());
      }
    }
    open.values().removeIf(after::isRedundantAdd);
    checkedEvents += kept.size() - rest.size();
    bytes = rest.stream().mapToLong(RecheckingObjectMonitor::bytes).sum();
    kept = rest;
    discarded = after;
  }

  /**
   * The first operation without explanation, or the last one to return if finding it takes too
   * long.
   */
  private LinearizabilityViolation violation(Columns columns) {
    long configurations = BASE_CONFIGURATIONS + EXPLANATION_CONFIGURATIONS_PER_EVENT * kept.size();
    return Linearizability.ofRecorded(discarded.model())
        .check(columns, limits.budgets().apply(configurations))
        .parts()
        .getFirst()
        .counterexample()
        .map(found -> new LinearizabilityViolation(found.refused(), found.possible(), 0))
        .orElseGet(() -> new LinearizabilityViolation(lastSuccessful(columns), List.of(), 0));
  }

  private static Operation lastSuccessful(Columns columns) {
    int event = columns.events() - 1;
    while (columns.completed(columns.event(event) >> 1) != event
        || !columns.isOk(columns.event(event) >> 1)) {
      event--;
    }
    return columns.operation(columns.event(event) >> 1);
  }

  @Override
  boolean isIdle() {
    return isFinished() || sizeAtLastCheck == kept.size();
  }
}
