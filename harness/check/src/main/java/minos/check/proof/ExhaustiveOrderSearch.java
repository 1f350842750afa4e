package minos.check.proof;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.history.Operation;
import minos.model.Call;
import minos.model.Model;

/** Tries all orders of a few operations that real time allows (Wing and Gong 1993). */
final class ExhaustiveOrderSearch<S> {
  private static final int DEPTH_MAX = 1_000;
  private static final int PREFIXES_MAX = 3;

  private final Model<S> model;
  private final List<Operation> operations;
  private final List<Call> calls = new ArrayList<>();
  private final long[] ended;
  private final long limit;

  /** Whether a beginning should have each operation. */
  private final boolean[] wanted;

  private final Set<Tried<S>> tried = new HashSet<>();
  private final BitSet placed = new BitSet();
  private final List<Integer> order = new ArrayList<>();
  private final List<Beginning<S>> longest = new ArrayList<>();
  private int explained;
  private int mostExplained = -1;

  private record Tried<S>(BitSet placed, S state) {}

  /** Indices of operations in a legal order, and the state after them. */
  private record Beginning<S>(List<Integer> order, S state) {}

  /**
   * The result of trying all orders.
   *
   * @param explained whether one of the orders is legal; empty if there were too many to tell
   * @param configurations how many pairs of placed operations and state were tried
   * @param longest legal beginnings with the most operations that certainly happened, not counting
   *     the one that is refused; each has another state at its end
   */
  record Outcome(Optional<Boolean> explained, int configurations, List<List<Step>> longest) {}

  private ExhaustiveOrderSearch(
      Model<S> model, List<Operation> operations, long until, long limit) {
    this.model = model;
    this.operations = operations;
    this.limit = limit;
    ended = new long[operations.size()];
    wanted = new boolean[operations.size()];
    for (int i = 0; i < ended.length; i++) {
      long end = RealTimeOrder.ended(operations.get(i));
      ended[i] = end <= until ? end : RealTimeOrder.NEVER;
      wanted[i] = end < until;
      calls.add(Call.forModel(model, operations.get(i)));
    }
  }

  /**
   * @param until the index of the last visible event, at which the operation returned that is
   *     refused: others that end later may or may not have happened by then
   * @param limit the most configurations to try
   */
  static Outcome of(Model<?> model, List<Operation> operations, long until, long limit) {
    return new ExhaustiveOrderSearch<>(model, operations, until, limit).outcome();
  }

  private Outcome outcome() {
    if (operations.size() > DEPTH_MAX) {
      return new Outcome(Optional.empty(), 0, List.of());
    }
    boolean found = goesOn(model.initial());
    boolean known = found || tried.size() < limit;
    return new Outcome(
        known ? Optional.of(found) : Optional.empty(),
        tried.size(),
        longest.stream().map(this::prefix).toList());
  }

  private boolean goesOn(S state) {
    if (tried.size() >= limit || !tried.add(new Tried<>((BitSet) placed.clone(), state))) {
      return false;
    }
    long firstEnd = RealTimeOrder.NEVER;
    for (int i = placed.nextClearBit(0); i < ended.length; i = placed.nextClearBit(i + 1)) {
      firstEnd = Math.min(firstEnd, ended[i]);
    }
    if (firstEnd == RealTimeOrder.NEVER) {
      return true;
    }
    note(state);
    for (int i = placed.nextClearBit(0); i < ended.length; i = placed.nextClearBit(i + 1)) {
      if (RealTimeOrder.began(operations.get(i)) < firstEnd) {
        Optional<S> next = model.step(state, calls.get(i));
        if (next.isPresent() && goesOn(i, next.get())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean goesOn(int next, S state) {
    int more = wanted[next] ? 1 : 0;
    placed.set(next);
    order.add(next);
    explained += more;
    boolean found = goesOn(state);
    explained -= more;
    order.removeLast();
    placed.clear(next);
    return found;
  }

  private void note(S state) {
    if (explained < mostExplained) {
      return;
    }
    if (explained > mostExplained) {
      longest.clear();
      mostExplained = explained;
    }
    if (longest.size() < PREFIXES_MAX
        && longest.stream().noneMatch(other -> looksAlike(other.state(), state))) {
      longest.add(new Beginning<>(List.copyOf(order), state));
    }
  }

  private boolean looksAlike(S one, S other) {
    return model.describe(one).equals(model.describe(other));
  }

  private List<Step> prefix(Beginning<S> beginning) {
    List<Step> steps = new ArrayList<>();
    S state = model.initial();
    for (int next : beginning.order()) {
      state = model.step(state, calls.get(next)).orElseThrow();
      steps.add(new Step(operations.get(next), model.describe(state)));
    }
    return List.copyOf(steps);
  }
}
