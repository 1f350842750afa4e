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

/** For a few operations, tries all orders that real time allows (Wing and Gong 1993). */
final class ExhaustiveOrderSearch<S> {
  private static final int OPERATIONS_MAX = 1_000;
  private static final int PREFIXES_MAX = 3;

  private final Model<S> model;
  private final List<Operation> operations;
  private final List<Call> calls = new ArrayList<>();

  /** Where each operation completes; {@link RealTimeOrder#NEVER} if an order may omit it. */
  private final long[] completionIndices;

  private final long maxConfigurations;

  /** Only these operations add to {@link #prefixLength}; see {@link Outcome}. */
  private final boolean[] completesBeforeViolation;

  private final Set<Configuration<S>> tried = new HashSet<>();
  private final BitSet placed = new BitSet();
  private final List<Integer> order = new ArrayList<>();
  private final List<Prefix<S>> longestPrefixes = new ArrayList<>();
  private int prefixLength;
  private int maxPrefixLength = -1;

  private record Configuration<S>(BitSet placed, S state) {}

  /** Indices of operations in a legal order, and the state after them. */
  private record Prefix<S>(List<Integer> order, S state) {}

  /**
   * The result of trying all orders.
   *
   * @param hasLegalOrder whether some order is legal; empty if there were too many to try
   * @param configurationCount the number of (placed operations, state) pairs tried
   * @param longestPrefixes the longest legal prefixes, each ending in a different state. Only
   *     operations completed before the non-linearizable operation count toward the length
   */
  record Outcome(
      Optional<Boolean> hasLegalOrder, int configurationCount, List<List<Step>> longestPrefixes) {}

  private ExhaustiveOrderSearch(
      Model<S> model, List<Operation> operations, long violationIndex, long maxConfigurations) {
    this.model = model;
    this.operations = operations;
    this.maxConfigurations = maxConfigurations;
    completionIndices = new long[operations.size()];
    completesBeforeViolation = new boolean[operations.size()];
    for (int i = 0; i < completionIndices.length; i++) {
      long end = RealTimeOrder.completedAt(operations.get(i));
      completionIndices[i] = end <= violationIndex ? end : RealTimeOrder.NEVER;
      completesBeforeViolation[i] = end < violationIndex;
      calls.add(Call.forModel(model, operations.get(i)));
    }
  }

  /**
   * Runs the search.
   *
   * @param violationIndex the completion index of the non-linearizable operation; operations that
   *     complete later are optional
   * @param maxConfigurations the maximum number of configurations to try
   */
  static Outcome run(
      Model<?> model, List<Operation> operations, long violationIndex, long maxConfigurations) {
    return new ExhaustiveOrderSearch<>(model, operations, violationIndex, maxConfigurations)
        .search();
  }

  private Outcome search() {
    if (operations.size() > OPERATIONS_MAX) {
      return new Outcome(
          /* hasLegalOrder= */ Optional.empty(),
          /* configurationCount= */ 0,
          /* longestPrefixes= */ List.of());
    }
    boolean foundOrder = searchFrom(model.initial());
    boolean isDecided = foundOrder || tried.size() < maxConfigurations;
    return new Outcome(
        isDecided ? Optional.of(foundOrder) : Optional.empty(),
        tried.size(),
        longestPrefixes.stream().map(this::toSteps).toList());
  }

  private boolean searchFrom(S state) {
    if (tried.size() >= maxConfigurations) {
      return false;
    }
    boolean isNew = tried.add(new Configuration<>((BitSet) placed.clone(), state));
    if (!isNew) {
      return false;
    }
    long earliestUnplacedCompletion = RealTimeOrder.NEVER;
    for (int i = placed.nextClearBit(0);
        i < completionIndices.length;
        i = placed.nextClearBit(i + 1)) {
      earliestUnplacedCompletion = Math.min(earliestUnplacedCompletion, completionIndices[i]);
    }
    if (earliestUnplacedCompletion == RealTimeOrder.NEVER) {
      return true; // Only optional operations are left.
    }
    recordIfLongest(state);
    for (int i = placed.nextClearBit(0);
        i < completionIndices.length;
        i = placed.nextClearBit(i + 1)) {
      if (RealTimeOrder.invokedAt(operations.get(i)) < earliestUnplacedCompletion) {
        Optional<S> nextState = model.step(state, calls.get(i));
        if (nextState.isPresent() && placeAndSearch(i, nextState.get())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean placeAndSearch(int next, S state) {
    int increment = completesBeforeViolation[next] ? 1 : 0;
    placed.set(next);
    order.add(next);
    prefixLength += increment;
    boolean foundOrder = searchFrom(state);
    prefixLength -= increment;
    order.removeLast();
    placed.clear(next);
    return foundOrder;
  }

  private void recordIfLongest(S state) {
    if (prefixLength < maxPrefixLength) {
      return;
    }
    if (prefixLength > maxPrefixLength) {
      longestPrefixes.clear();
      maxPrefixLength = prefixLength;
    }
    if (longestPrefixes.size() < PREFIXES_MAX
        && longestPrefixes.stream().noneMatch(other -> haveSameDescription(other.state(), state))) {
      longestPrefixes.add(new Prefix<>(List.copyOf(order), state));
    }
  }

  private boolean haveSameDescription(S one, S other) {
    return model.describe(one).equals(model.describe(other));
  }

  private List<Step> toSteps(Prefix<S> prefix) {
    List<Step> steps = new ArrayList<>();
    S state = model.initial();
    for (int next : prefix.order()) {
      state = model.step(state, calls.get(next)).orElseThrow();
      steps.add(new Step(operations.get(next), model.describe(state)));
    }
    return List.copyOf(steps);
  }
}
