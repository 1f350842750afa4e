package minos.check.special.register;

import java.util.Arrays;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.register.RepeatedValueSchedule.Task;

/**
 * Checks registers on which one value may be written again and again, and every other value once.
 * That is nil on a key that is deleted, or the initial value. Takes near-linear time.
 *
 * <p>All other values form chains, as in {@link ZoneCheck}: the calls of a chain are adjacent. What
 * remains open is which of the writes brought the repeated value back for which read. {@link
 * RepeatedValueSchedule} decides that.
 */
public final class RepeatedValueAlgorithm implements OrderFinder {
  private static final int ANY = RegisterTransitions.ANY;
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final RegisterCalls all;
  private final Calls calls;
  private final int repeated;

  /**
   * The calls as seen by the chains: none finds or leaves the repeated value. A compare-and-set
   * that leaves it leaves a value of its own instead.
   */
  private final ReadsFromRelation values;

  private final ValueChainBuilder chains;

  private RepeatedValueAlgorithm(RegisterCalls all, int repeated, ReadsFromRelation values) {
    this.all = all;
    this.repeated = repeated;
    this.values = values;
    calls = all.calls();
    chains = new ValueChainBuilder(values);
  }

  /**
   * Creates the algorithm. Empty if several values are repeated, or if the outcome of a
   * compare-and-set is unknown that would bring the repeated value back.
   */
  public static Optional<OrderFinder> of(RegisterCalls all) {
    int[] found = all.found();
    int[] left = all.left();
    int[] writes = new int[all.values()];
    writes[all.initial()]++;
    int repeated = ANY;
    for (int value : left) {
      if (value != ANY && ++writes[value] > 1) {
        if (repeated != ANY && repeated != value) {
          return Optional.empty();
        }
        repeated = value;
      }
    }
    if (repeated == ANY) {
      return Optional.empty();
    }
    for (int call = 0; call < left.length; call++) {
      boolean isSwap = found[call] != ANY && found[call] != repeated;
      if (isSwap && left[call] == repeated && all.calls().isCrashed(call)) {
        return Optional.empty();
      }
    }
    int known = repeated;
    return ReadsFromRelation.of(withoutRepeated(all, repeated))
        .map(values -> new RepeatedValueAlgorithm(all, known, values));
  }

  private static RegisterCalls withoutRepeated(RegisterCalls all, int repeated) {
    int[] found = all.found().clone();
    int[] left = all.left().clone();
    int values = all.values();
    for (int call = 0; call < found.length; call++) {
      boolean finds = found[call] != ANY && found[call] != repeated;
      found[call] = finds ? found[call] : ANY;
      if (left[call] == repeated) {
        left[call] = finds ? values++ : ANY;
      }
    }
    int initial = all.initial() == repeated ? values++ : all.initial();
    int[] valueOf = Arrays.copyOf(all.valueOf(), values);
    return new RegisterCalls(all.calls(), found, left, valueOf, initial, all.initialName());
  }

  @Override
  public Calls calls() {
    return calls;
  }

  @Override
  public Optional<int[]> order(int last) {
    if (values.unfounded(last).isPresent() || chains.contradiction().isPresent()) {
      return Optional.empty();
    }
    RepeatedValueTimeline timeline =
        new RepeatedValueTimeline(Math.min(last, calls.events().length - 1));
    for (int i = 0; i < chains.all().size(); i++) {
      addChain(timeline, i);
    }
    for (int call = 0; call < values.seen(); call++) {
      addCall(timeline, call);
    }
    RepeatedValueSchedule schedule = new RepeatedValueSchedule(all.initial() == repeated);
    return timeline.perform(schedule) ? Optional.of(order(schedule.order())) : Optional.empty();
  }

  private void addChain(RepeatedValueTimeline timeline, int number) {
    ValueChain chain = chains.all().get(number);
    if (chain.head() == values.initial && all.initial() == repeated) {
      return;
    }
    int writer = values.writer[chain.head()];
    boolean finds = writer != NONE && all.found()[writer] == repeated;
    boolean leaves = chain.tail() >= all.values();
    int end = chain.firstReturn();
    timeline.add(new Task(calls.size() + number, finds, leaves, end), chain.lastBegin(), end);
  }

  /** Adds a call that finds or leaves the repeated value, unless it belongs to a chain. */
  private void addCall(RepeatedValueTimeline timeline, int call) {
    boolean finds = all.found()[call] == repeated;
    boolean leaves = all.left()[call] == repeated || (finds && all.left()[call] == ANY);
    boolean isInChain = values.left[call] != ANY && values.happened(call);
    int end = values.returned(call);
    if (leaves && !isInChain && (!finds || end != Calls.NEVER)) {
      timeline.add(new Task(call, finds, true, end), calls.invoked()[call], end);
    }
  }

  /**
   * @param tasks the calls, and the chains with the numbers after them
   */
  private int[] order(int[] tasks) {
    ChainLinearization order =
        new ChainLinearization(calls, all.found(), all.left(), values.writer.length, values.limit);
    for (int place = 0; place < tasks.length; place++) {
      order.begin(place, place);
      if (tasks[place] < calls.size()) {
        order.add(tasks[place]);
      } else {
        ValueChain chain = chains.all().get(tasks[place] - calls.size());
        order.leave(values.writer[chain.head()], chain.head());
        chains.swaps(chain).forEach(call -> order.leave(call, values.left[call]));
      }
    }
    return order.order();
  }
}
