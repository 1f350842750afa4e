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
 * Checks one object again and again while operations arrive, with the specialized algorithm for its
 * model. All kept events are checked again each time their number has grown by a part, which takes
 * a few times as long as checking them once. Then calls that no later call can depend on are
 * forgotten; of sets and lists that only grow, all that some read found.
 */
final class RecheckingObjectMonitor extends ObjectMonitor {
  /** A new check needs at least as many new events as the number of kept events divided by this. */
  private static final int GROWTH_PART = 8;

  private static final long BYTES_AN_ELEMENT = 24;

  /**
   * Events whose effects cannot be stored are kept up to this multiple of {@code eventsMin}, so
   * that another monitor can take over.
   */
  private static final int FORGETTING = 4;

  private static final long CONFIGURATIONS = 200_000;
  private static final long CONFIGURATIONS_AN_EVENT = 50;
  private static final long CONFIGURATIONS_TO_SAY_WHY = 1000;

  private DiscardedOperationEffects settled;
  private List<Op> kept = new ArrayList<>();

  /** Open operations by process. */
  private final Map<Integer, Op> open = new HashMap<>();

  private long bytes;
  private int known;
  private boolean doesNotApply;

  /** Whether {@link #settled} contains all effects of the forgotten operations. */
  private boolean isWhole = true;

  /**
   * @param settled what earlier operations left in the object
   */
  RecheckingObjectMonitor(DiscardedOperationEffects settled, MonitorLimits limits) {
    super(limits);
    this.settled = settled;
  }

  @Override
  void take(Op op) {
    if (isOver()) {
      return;
    }
    add(op);
    if (kept.size() - known >= Math.max(limits.eventsMin(), kept.size() / GROWTH_PART)) {
      judge();
    }
    if (bytes > limits.memoryBytes()) {
      String why =
          "the check would have to keep more than %,d operations in memory"
              .formatted(kept.size() / 2);
      unjudged = Optional.of(notChecked(op.index(), why));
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
    return BYTES_AN_EVENT
        + (op.value() instanceof Collection<?> all ? all.size() * BYTES_AN_ELEMENT : 0);
  }

  @Override
  void look() {
    if (!isOver() && kept.size() - known > kept.size() / GROWTH_PART) {
      judge();
    }
  }

  @Override
  void close() {
    if (!isOver()) {
      judge();
      judged += kept.size();
      kept = doesNotApply ? kept : List.of();
    }
  }

  /** What the removed operations have left in the object. */
  DiscardedOperationEffects settled() {
    return settled;
  }

  /**
   * Returns all stored events if the algorithm does not support them and the effects of all removed
   * events are known; otherwise empty.
   */
  Optional<List<Op>> givenBack() {
    return doesNotApply ? Optional.of(kept) : Optional.empty();
  }

  @Override
  boolean isOver() {
    return super.isOver() || doesNotApply;
  }

  private void judge() {
    if (kept.isEmpty()) {
      return;
    }
    known = kept.size();
    Columns columns = columns();
    CallsByObject layout = new CallsByObject(settled.model(), columns);
    Optional<SpecializedAlgorithmResult> opinion = opinion(layout);
    if (opinion.isEmpty()) {
      doesNotApply = isWhole;
      String why = "a value was written again, which only a check of the whole history supports";
      unjudged = isWhole ? Optional.empty() : Optional.of(notChecked(kept.getLast().index(), why));
    } else if (opinion.get().contradicts()) {
      violation = Optional.of(violation(columns));
      kept = List.of();
    } else {
      observes |= opinion.get().observes();
      forget(columns, opinion.get());
      known = kept.size();
    }
  }

  private Optional<SpecializedAlgorithmResult> opinion(CallsByObject layout) {
    try {
      return SpecializedAlgorithmResult.of(
          layout, limits.searchBudget(CONFIGURATIONS + CONFIGURATIONS_AN_EVENT * kept.size()));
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
  private void forget(Columns columns, SpecializedAlgorithmResult opinion) {
    Calls calls = opinion.calls();
    long hanging = open.values().stream().mapToLong(Op::index).min().orElse(Long.MAX_VALUE);
    int undecided = 0;
    while (undecided < kept.size() && kept.get(undecided).index() < hanging) {
      undecided++;
    }
    int rank = 0;
    while (rank < calls.events().length && calls.inColumns(calls.events()[rank]) < undecided) {
      rank++;
    }
    SpecializedAlgorithm.Forgettable past = opinion.forgettable().apply(rank);
    Optional<DiscardedOperationEffects> after = past.left().flatMap(settled::and);
    boolean isLost = after.isEmpty();
    if (past.calls().isEmpty()
        || (isLost && (past.left().isPresent() || kept.size() < FORGETTING * limits.eventsMin()))) {
      return;
    }
    BitSet stays = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      if (!past.calls().get(call)) {
        stays.set(calls.op()[call]);
      }
    }
    keep(columns, stays, after.orElse(settled));
    isWhole &= !isLost;
  }

  /**
   * Keeps some operations and the open ones, and removes the effects of all others from their
   * results.
   */
  private void keep(Columns columns, BitSet stays, DiscardedOperationEffects after) {
    List<Op> rest = new ArrayList<>();
    for (int at = 0; at < kept.size(); at++) {
      int operation = columns.event(at) >> 1;
      Op op = kept.get(at);
      boolean isOpen = columns.outcome(operation) == Columns.OPEN && !after.has(op);
      if (stays.get(operation) || isOpen) {
        rest.add(after.beyond(settled.whole(op)).orElseThrow());
      }
    }
    open.values().removeIf(after::has);
    judged += kept.size() - rest.size();
    bytes = rest.stream().mapToLong(RecheckingObjectMonitor::bytes).sum();
    kept = rest;
    settled = after;
  }

  /**
   * The first operation without explanation, or the last one to return if finding it takes too
   * long.
   */
  private LinearizabilityViolation violation(Columns columns) {
    long configurations = CONFIGURATIONS + CONFIGURATIONS_TO_SAY_WHY * kept.size();
    return Linearizability.ofRecorded(settled.model())
        .check(columns, limits.budgets().apply(configurations))
        .parts()
        .getFirst()
        .counterexample()
        .map(found -> new LinearizabilityViolation(found.refused(), found.possible(), 0))
        .orElseGet(() -> new LinearizabilityViolation(lastDone(columns), List.of(), 0));
  }

  private static Operation lastDone(Columns columns) {
    int event = columns.events() - 1;
    while (columns.completed(columns.event(event) >> 1) != event
        || !columns.isOk(columns.event(event) >> 1)) {
      event--;
    }
    return columns.operation(columns.event(event) >> 1);
  }

  @Override
  boolean isIdle() {
    return isOver() || known == kept.size();
  }
}
