package minos.check.special.register;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.register.RepeatedValueSchedule.Task;

/**
 * Checks registers where only one value repeats, such as nil after deletes, or the initial value.
 * Takes near-linear time.
 *
 * <p>As in {@link ZoneCheck}, compare-and-set links the unique values into chains, and a chain's
 * calls are adjacent in any linearization. {@link RepeatedValueSchedule} then matches each read of
 * the repeated value with a write. An event's rank is its position among the register's events.
 */
public final class RepeatedValueAlgorithm implements OrderFinder {
  /** The expected value of a call that expects none, and the written value of a plain read. */
  private static final int NO_VALUE = RegisterTransitions.ANY;

  private static final int NO_CALL = SpecializedAlgorithm.NO_CALL;

  private final RegisterCalls registerCalls;
  private final Calls calls;
  private final int repeated;

  /**
   * The calls with the repeated value removed, for building chains. A compare-and-set to that value
   * writes a fresh value (one that no other call uses) instead.
   */
  private final ReadsFromRelation readsFrom;

  private final ValueChainBuilder chains;

  private RepeatedValueAlgorithm(
      RegisterCalls registerCalls, int repeated, ReadsFromRelation readsFrom) {
    this.registerCalls = registerCalls;
    this.repeated = repeated;
    this.readsFrom = readsFrom;
    calls = registerCalls.calls();
    chains = new ValueChainBuilder(readsFrom);
  }

  /**
   * Creates the algorithm. Empty if several values are repeated, or if a compare-and-set of unknown
   * outcome would restore the repeated value.
   */
  public static Optional<OrderFinder> of(RegisterCalls registerCalls) {
    int[] expected = registerCalls.expected();
    int[] written = registerCalls.written();
    int[] writeCounts = new int[registerCalls.valueCount()];
    writeCounts[registerCalls.initial()]++;
    int repeated = NO_VALUE;
    for (int value : written) {
      if (value == NO_VALUE) {
        continue;
      }
      writeCounts[value]++;
      if (writeCounts[value] > 1) {
        if (repeated != NO_VALUE && repeated != value) {
          return Optional.empty();
        }
        repeated = value;
      }
    }
    if (repeated == NO_VALUE) {
      return Optional.empty();
    }
    for (int call = 0; call < written.length; call++) {
      boolean isCasFromOtherValue = expected[call] != NO_VALUE && expected[call] != repeated;
      if (isCasFromOtherValue
          && written[call] == repeated
          && registerCalls.calls().isCrashed(call)) {
        return Optional.empty();
      }
    }
    int repeatedValue = repeated;
    return ReadsFromRelation.of(withoutRepeated(registerCalls, repeated))
        .map(relation -> new RepeatedValueAlgorithm(registerCalls, repeatedValue, relation));
  }

  /** See {@link #readsFrom}. Fresh values get the numbers from the original value count on. */
  private static RegisterCalls withoutRepeated(RegisterCalls registerCalls, int repeated) {
    int[] expected = registerCalls.expected().clone();
    int[] written = registerCalls.written().clone();
    int valueCount = registerCalls.valueCount();
    for (int call = 0; call < expected.length; call++) {
      boolean readsOtherValue = expected[call] != NO_VALUE && expected[call] != repeated;
      expected[call] = readsOtherValue ? expected[call] : NO_VALUE;
      if (written[call] == repeated) {
        written[call] = readsOtherValue ? valueCount++ : NO_VALUE;
      }
    }
    int initial = registerCalls.initial() == repeated ? valueCount++ : registerCalls.initial();
    int[] columnValueIds = Arrays.copyOf(registerCalls.columnValueIds(), valueCount);
    return new RegisterCalls(
        registerCalls.calls(),
        expected,
        written,
        columnValueIds,
        initial,
        registerCalls.initialValueText());
  }

  @Override
  public Calls calls() {
    return calls;
  }

  @Override
  public Optional<int[]> order(int lastRank) {
    Optional<BitSet> contradiction =
        readsFrom.indexReadsAndFindInvalid(lastRank).or(chains::buildAndFindContradiction);
    if (contradiction.isPresent()) {
      return Optional.empty();
    }
    RepeatedValueTimeline timeline =
        new RepeatedValueTimeline(Math.min(lastRank, calls.lastRank()));
    for (int i = 0; i < chains.all().size(); i++) {
      addChain(timeline, i);
    }
    for (int call = 0; call < readsFrom.invokedCount(); call++) {
      addCall(timeline, call);
    }
    RepeatedValueSchedule schedule = new RepeatedValueSchedule(registerCalls.initial() == repeated);
    return timeline.tryPerformAll(schedule)
        ? Optional.of(expandToCalls(schedule.order()))
        : Optional.empty();
  }

  private void addChain(RepeatedValueTimeline timeline, int chainIndex) {
    ValueChain chain = chains.all().get(chainIndex);
    if (chain.firstValue() == readsFrom.initial && registerCalls.initial() == repeated) {
      return; // This chain holds only the fresh stand-in for the initial value.
    }
    int writer = readsFrom.writerByValue[chain.firstValue()];
    boolean needsRepeated = writer != NO_CALL && registerCalls.expected()[writer] == repeated;
    // A fresh value at the tail stands for the repeated value.
    boolean endsWithRepeated = chain.lastValue() >= registerCalls.valueCount();
    int deadline = chain.firstReturn();
    timeline.add(
        new Task(calls.size() + chainIndex, needsRepeated, endsWithRepeated, deadline),
        chain.lastInvocation(),
        deadline);
  }

  /** Adds a call that reads or writes the repeated value, unless it belongs to a chain. */
  private void addCall(RepeatedValueTimeline timeline, int call) {
    boolean needsRepeated = registerCalls.expected()[call] == repeated;
    boolean endsWithRepeated =
        registerCalls.written()[call] == repeated
            || (needsRepeated && registerCalls.written()[call] == NO_VALUE);
    boolean isInChain = readsFrom.written[call] != NO_VALUE && readsFrom.tookEffect(call);
    int deadline = readsFrom.returnedAt(call);
    boolean isCrashedRead = needsRepeated && deadline == Calls.NEVER;
    if (endsWithRepeated && !isInChain && !isCrashedRead) {
      timeline.add(
          new Task(call, needsRepeated, /* endsWithRepeated= */ true, deadline),
          calls.invoked()[call],
          deadline);
    }
  }

  /**
   * Converts an order of tasks to an order of calls.
   *
   * @param tasks each is a call number, or {@code calls.size() + chainIndex}
   */
  private int[] expandToCalls(int[] tasks) {
    ChainLinearization linearization =
        new ChainLinearization(readsFrom, registerCalls.expected(), registerCalls.written());
    for (int position = 0; position < tasks.length; position++) {
      // Chains are sorted by their time intervals. The tasks are in order already, so the
      // position serves as both ends of the interval.
      linearization.startChain(position, position);
      if (tasks[position] < calls.size()) {
        linearization.add(tasks[position]);
      } else {
        linearization.addAll(chains.all().get(tasks[position] - calls.size()), chains);
      }
    }
    return linearization.order();
  }
}
