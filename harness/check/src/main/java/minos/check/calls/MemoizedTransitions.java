package minos.check.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.history.DenseNumbering;
import minos.model.Access;
import minos.model.Call;
import minos.model.Counter;
import minos.model.ExternalModel;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.MismatchCalls;
import minos.model.Model;
import minos.model.Models;
import minos.model.NondeterministicModel;
import minos.model.OldValueStore;
import minos.model.OneValue;
import minos.model.PriorityQueue;
import minos.model.Stack;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the state transitions of a model, by state and kind of call, so that each is computed
 * once. Calls are of one <em>kind</em> if the model cannot tell them apart.
 */
final class MemoizedTransitions<S> implements StateTransitions {
  /** Estimated memory for a transition, a state and an element of a state, on a 64-bit machine. */
  private static final long TRANSITION_BYTES = 32;

  private static final long STATE_BYTES = 160;
  private static final long ELEMENT_BYTES = 16;

  private static final int UNASSIGNED = -1;

  private final Model<S> model;
  private final List<Call> callByKind;
  private final boolean[] onlyReads;
  private final boolean[] overwrites;

  private final ObservedStrings observedStrings;
  private final Map<HashedState, Integer> numberByState = new HashMap<>();
  private final List<@Nullable S> states = new ArrayList<>();

  /** The state numbers that are in use. */
  private final BitSet inUse = new BitSet();

  private int lastAssignedNumber;

  private final boolean isCustomModel;
  private final ReadLikelihood readLikelihood;
  private DenseNumbering transitionIds = new DenseNumbering();

  /** The resulting state of each cached transition. */
  private int[] nextStates = new int[16];

  private final int initial;
  private long estimatedBytes;

  /**
   * In a string register with appends, all strings that can never lead to a value that was read
   * share this state number; see {@link ObservedStrings}.
   */
  private int unobservedState = UNASSIGNED;

  private boolean hasMergedStates;

  /**
   * Creates an empty cache.
   *
   * @param observedStrings the strings that any call, even a later one, has read from a string
   *     register
   */
  MemoizedTransitions(Model<S> model, List<Call> callByKind, ObservedStrings observedStrings) {
    this.model = model;
    this.callByKind = callByKind;
    this.observedStrings = observedStrings;
    this.isCustomModel = !Models.isBuiltIn(model);
    this.readLikelihood = new ReadLikelihood(isCustomModel ? callByKind : List.of());
    this.onlyReads = new boolean[callByKind.size()];
    this.overwrites = new boolean[callByKind.size()];
    for (int kind = 0; kind < onlyReads.length; kind++) {
      onlyReads[kind] = model.onlyReads(callByKind.get(kind));
      overwrites[kind] = overwrites(model, callByKind.get(kind));
    }
    this.initial = intern(model.initial());
  }

  /**
   * Whether the call's resulting state is independent of the previous state. Known only for
   * registers; in other models, a write may change just part of the state.
   */
  private static boolean overwrites(Model<?> model, Call call) {
    // An access "leaves" a value if it writes, and "finds" one if it reads or compares.
    Predicate<Access> isBlindWrite = access -> access.leaves() && !access.finds();
    return model instanceof OneValue && model.access(call).filter(isBlindWrite).isPresent();
  }

  @Override
  public int initial() {
    return initial;
  }

  @Override
  public int step(int state, int kind) {
    int transitionId = transitionIds.find(transitionKey(state, kind));
    if (transitionId >= 0) {
      return nextStates[transitionId];
    }
    if (isCustomModel && Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException("interrupted while checking");
    }
    S before = state(state);
    S after = model.step(before, callByKind.get(kind)).orElse(null);
    int next = ILLEGAL;
    if (after != null) {
      next = after.equals(before) ? state : intern(after); // most reads skip intern()
      if (isCustomModel) {
        readLikelihood.recordLegalStep(kind, next != state);
      }
    }
    if (transitionIds.size() == nextStates.length) {
      nextStates = Arrays.copyOf(nextStates, 2 * nextStates.length);
    }
    nextStates[transitionIds.intern(transitionKey(state, kind))] = next;
    estimatedBytes += TRANSITION_BYTES;
    return next;
  }

  private static long transitionKey(int state, int kind) {
    return ((long) state << 32) | kind;
  }

  @Override
  public boolean isCustomModel() {
    return isCustomModel;
  }

  @Override
  public boolean isLikelyRead(int kind) {
    return onlyReads[kind] || (isCustomModel && readLikelihood.isLikelyRead(kind));
  }

  @Override
  public void prefetch(int state, int count, IntUnaryOperator kindAt) {
    if (model instanceof ExternalModel<S> external) {
      List<Call> uncached = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        int kind = kindAt.applyAsInt(i);
        if (kind >= 0 && transitionIds.find(transitionKey(state, kind)) < 0) {
          uncached.add(callByKind.get(kind));
        }
      }
      if (uncached.size() > 1) {
        external.prefetch(state(state), uncached);
      }
    }
  }

  @Override
  public Optional<String> whyImpossible(int state, int kind) {
    return model.whyImpossible(state(state), callByKind.get(kind));
  }

  @Override
  public boolean onlyReads(int kind) {
    return onlyReads[kind];
  }

  @Override
  public boolean isBlindWrite(int kind) {
    return overwrites[kind];
  }

  @Override
  public boolean observesState(int kind) {
    Call call = callByKind.get(kind);
    boolean hasKnownOutcome = call.known();
    return hasKnownOutcome
        && switch (model) {
          case OneValue value ->
              MismatchCalls.is(call) || value.access(call).filter(Access::finds).isPresent();
          case OldValueStore store -> store.observesState(call);
          case Counter counter -> isReadWithResult(kind);
          case GrowOnlySet set -> isReadWithResult(kind);
          case ListAppend list -> isReadWithResult(kind);
          case FifoQueue queue -> call.f().equals("dequeue");
          case PriorityQueue queue -> call.f().equals("dequeue");
          case Stack stack -> call.f().equals("pop");
          default -> model.access(call).map(Access::finds).orElse(true);
        };
  }

  /** In counters, grow-only sets and lists, only such a call depends on the state. */
  private boolean isReadWithResult(int kind) {
    return onlyReads[kind] && callByKind.get(kind).result() != null;
  }

  @Override
  public String describe(int state) {
    return model.describe(state(state));
  }

  @Override
  @SuppressWarnings("unchecked") // the states of such a model are sets
  public Stream<String> describeAlternatives(int state) {
    return model instanceof NondeterministicModel<?> && state(state) instanceof Set<?> alternatives
        ? alternatives.stream()
            .map(alternative -> model.describe((S) Collections.singleton(alternative)))
        : Stream.of(describe(state));
  }

  @Override
  public boolean mergesStates() {
    return hasMergedStates;
  }

  @Override
  public long estimatedBytes() {
    return estimatedBytes;
  }

  @Override
  public void retainOnly(BitSet kept) {
    inUse.and(kept);
    inUse.set(initial);
    unobservedState = UNASSIGNED;
    lastAssignedNumber = 0;
    numberByState.values().removeIf(number -> !inUse.get(number));
    IntStream.range(0, states.size())
        .filter(number -> !inUse.get(number))
        .forEach(number -> states.set(number, null));
    transitionIds = new DenseNumbering();
    estimatedBytes = numberByState.keySet().stream().mapToLong(MemoizedTransitions::bytesOf).sum();
  }

  private static long bytesOf(HashedState state) {
    return STATE_BYTES + ELEMENT_BYTES * state.elementCount();
  }

  S state(int number) {
    return Objects.requireNonNull(states.get(number));
  }

  /** Returns the number of the state, and assigns one if it is new. */
  int intern(S state) {
    if (!observedStrings.isNeverObserved(state)) {
      return internExact(state);
    }
    if (unobservedState == UNASSIGNED) {
      unobservedState = internExact(state);
    }
    if (!state(unobservedState).equals(state)) {
      hasMergedStates = true;
    }
    return unobservedState;
  }

  private int internExact(S state) {
    return numberByState.computeIfAbsent(
        new HashedState(state),
        hashed -> {
          lastAssignedNumber = inUse.nextClearBit(lastAssignedNumber);
          inUse.set(lastAssignedNumber);
          if (lastAssignedNumber == states.size()) {
            states.add(state);
          } else {
            states.set(lastAssignedNumber, state);
          }
          estimatedBytes += bytesOf(hashed);
          return lastAssignedNumber;
        });
  }

  /**
   * Learns which calls of a user's model tend to leave the state unchanged. It groups calls by
   * name, and calls with a boolean result also by that result, since a transfer that returns {@code
   * false} usually acts as a read.
   */
  private static final class ReadLikelihood {
    /** One step that leaves the state unchanged outweighs this many steps that change it. */
    private static final int CHANGES_PER_READ = 8;

    /** Indexed by kind: calls that the model cannot tell apart have the same kind. */
    private final int[] groupOfKind;

    /** Per group: {@code changing steps - CHANGES_PER_READ * unchanged steps}. */
    private final long[] excessChanges;

    ReadLikelihood(List<Call> kinds) {
      Map<String, Integer> groups = new HashMap<>();
      groupOfKind = new int[kinds.size()];
      for (int kind = 0; kind < groupOfKind.length; kind++) {
        Call call = kinds.get(kind);
        String group = call.result() instanceof Boolean result ? call.f() + " " + result : call.f();
        groups.putIfAbsent(group, groups.size());
        groupOfKind[kind] = Objects.requireNonNull(groups.get(group));
      }
      excessChanges = new long[groups.size()];
    }

    void recordLegalStep(int kind, boolean changedState) {
      excessChanges[groupOfKind[kind]] += changedState ? 1 : -CHANGES_PER_READ;
    }

    /** Calls count as reads at first, as if one step had already left the state unchanged. */
    boolean isLikelyRead(int kind) {
      return excessChanges[groupOfKind[kind]] < CHANGES_PER_READ;
    }
  }
}
