package minos.check.weaker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import minos.history.DenseNumbering;
import org.jspecify.annotations.Nullable;

/**
 * A partial interleaving of the processes' operations, which preserves process order. Operations
 * can be appended to this order and undone.
 */
final class Interleaving<S> {
  /** Stands for no operation, no process, or no state (after an illegal operation). */
  static final int NONE = -1;

  static final int FOREVER = Integer.MAX_VALUE;

  private final OperationsByProcess<S> history;

  /** For each process, how many of its operations are in the order. */
  private final int[] nextIndexByProcess;

  /** The state of each object, by its number in {@link #states}. */
  private final int[] currentStates;

  private final List<S> states = new ArrayList<>();
  private final Map<S, Integer> stateIds = new HashMap<>();

  /**
   * Numbers each pair of state and call; {@link #nextStateByTransition} caches the state that
   * results.
   */
  private final DenseNumbering transitions = new DenseNumbering();

  private int[] nextStateByTransition = new int[16];

  /** The undo log: the process, operation and previous object state at each position. */
  private final int[] processes;

  private final int[] operations;
  private final int[] statesBefore;
  private int size;
  private int okCount;
  private long hashHigh;
  private long hashLow;

  /** The readers and writers of each register value that are pending: not yet in the order. */
  private final Map<RegisterValue, NavigableSet<Integer>> pendingReaders = new HashMap<>();

  private final Map<RegisterValue, NavigableSet<Integer>> pendingWriters = new HashMap<>();

  private record RegisterValue(int object, Optional<Object> value) {}

  /** A 128-bit hash of the positions of all processes and the states of all objects. */
  record Fingerprint(long hashHigh, long hashLow) {}

  Interleaving(OperationsByProcess<S> history) {
    this.history = history;
    nextIndexByProcess = new int[history.operationsOfEachProcess().size()];
    currentStates = new int[history.objectCount()];
    Arrays.fill(currentStates, intern(history.model().initial()));
    processes = new int[history.size()];
    operations = new int[history.size()];
    statesBefore = new int[history.size()];
    history
        .operationsOfEachProcess()
        .forEach(processOperations ->
            Arrays.stream(processOperations)
                .forEach(operation -> setPending(operation, /* isPending= */ true)));
  }

  private int intern(S state) {
    return stateIds.computeIfAbsent(
        state,
        newState -> {
          states.add(newState);
          return states.size() - 1;
        });
  }

  /** The next operation of a process; {@link #NONE} after its last one. */
  int nextOperationOf(int process) {
    int[] processOperations = history.operationsOfEachProcess().get(process);
    return nextIndexByProcess[process] < processOperations.length
        ? processOperations[nextIndexByProcess[process]]
        : NONE;
  }

  /** The state id after appending an operation; {@link #NONE} if that is illegal. */
  int stateAfter(int operation) {
    return stateAfter(currentStates[history.object(operation)], operation);
  }

  int stateAfter(int state, int operation) {
    int cachedCount = transitions.size();
    int transition = transitions.intern((long) state << 32 | history.callId(operation));
    boolean isNew = transition == cachedCount;
    if (isNew) {
      if (cachedCount == nextStateByTransition.length) {
        nextStateByTransition = Arrays.copyOf(nextStateByTransition, 2 * cachedCount);
      }
      nextStateByTransition[transition] =
          history
              .model()
              .step(states.get(state), history.call(operation))
              .map(this::intern)
              .orElse(NONE);
    }
    return nextStateByTransition[transition];
  }

  boolean isLegalNext(int operation) {
    return operation != NONE && stateAfter(operation) != NONE;
  }

  /** Appends all legal reads, which is always safe. */
  void addLegalReads() {
    for (int process = 0; process < nextIndexByProcess.length; process++) {
      while (nextOperationOf(process) != NONE
          && history.onlyReads(nextOperationOf(process))
          && isLegalNext(nextOperationOf(process))) {
        appendNextOperationOf(process);
      }
    }
  }

  /**
   * The next operation of each process, if it completed ok; an order may omit those of unknown
   * outcome.
   */
  int[] nextOkOperations() {
    return IntStream.range(0, nextIndexByProcess.length)
        .map(this::nextOperationOf)
        .filter(next -> next != NONE && history.isOk(next))
        .toArray();
  }

  int operationAt(int position) {
    return operations[position];
  }

  /** Appends a process's next operation, which must be legal. */
  void appendNextOperationOf(int process) {
    int operation = nextOperationOf(process);
    processes[size] = process;
    operations[size] = operation;
    statesBefore[size++] = currentStates[history.object(operation)];
    advanceOrUndo(process, /* delta= */ 1, operation, stateAfter(operation));
  }

  /** Undoes operations until the order has the given length. */
  void undoToLength(int length) {
    while (size > length) {
      int process = processes[--size];
      advanceOrUndo(process, /* delta= */ -1, operations[size], statesBefore[size]);
    }
  }

  private void advanceOrUndo(int process, int delta, int operation, int state) {
    int object = history.object(operation);
    toggleInHash(operation);
    toggleStateInHash(object, currentStates[object]);
    toggleStateInHash(object, state);
    currentStates[object] = state;
    nextIndexByProcess[process] += delta;
    okCount += history.isOk(operation) ? delta : 0;
    setPending(operation, /* isPending= */ delta < 0);
  }

  private void toggleStateInHash(int object, int state) {
    toggleInHash(~((long) object << 32 | state)); // negative, so never the number of an operation
  }

  private void toggleInHash(long hashInput) {
    SplittableRandom bits = new SplittableRandom(hashInput);
    hashHigh ^= bits.nextLong();
    hashLow ^= bits.nextLong();
  }

  private void setPending(int operation, boolean isPending) {
    history
        .access(operation)
        .ifPresent(access -> {
          boolean readsValue = access.finds();
          if (readsValue && history.isOk(operation)) {
            updateIndex(pendingReaders, operation, access.found(), isPending);
          }
          boolean writesValue = access.leaves();
          if (writesValue) {
            updateIndex(pendingWriters, operation, access.left(), isPending);
          }
        });
  }

  private void updateIndex(
      Map<RegisterValue, NavigableSet<Integer>> byValue,
      int operation,
      @Nullable Object value,
      boolean isPending) {
    NavigableSet<Integer> pending =
        byValue.computeIfAbsent(
            new RegisterValue(history.object(operation), Optional.ofNullable(value)),
            unused -> new TreeSet<>());
    if (isPending) {
      pending.add(operation);
    } else {
      pending.remove(operation);
    }
  }

  /**
   * Applying the update now makes a pending reader of the current value wait for another write of
   * that value. Returns by how many events that write begins after the reader ends; {@link
   * #FOREVER} if no such write exists.
   */
  int delayCausedBy(int update) {
    int object = history.object(update);
    if (!history.areRegisters() || stateAfter(update) == currentStates[object]) {
      return 0;
    }
    Optional<?> currentValue = (Optional<?>) states.get(currentStates[object]);
    // Optional.map only widens the type to Optional<Object>.
    RegisterValue registerValue = new RegisterValue(object, currentValue.map(value -> value));
    Optional<Integer> reader = firstPending(pendingReaders, registerValue, /* except= */ update);
    if (reader.isEmpty()) {
      return 0;
    }
    return firstPending(pendingWriters, registerValue, /* except= */ update)
        .map(writer -> Math.max(0, history.invokedAt(writer) - history.completedAt(reader.get())))
        .orElse(FOREVER);
  }

  private static Optional<Integer> firstPending(
      Map<RegisterValue, NavigableSet<Integer>> byValue, RegisterValue registerValue, int except) {
    NavigableSet<Integer> pending = byValue.get(registerValue);
    if (pending == null || pending.isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        pending.first() == except ? pending.higher(except) : pending.first());
  }

  int size() {
    return size;
  }

  /** The number of ok operations in the order. */
  int okCount() {
    return okCount;
  }

  Fingerprint fingerprint() {
    return new Fingerprint(hashHigh, hashLow);
  }

  /** The estimated size of the transition cache. */
  long estimatedBytes() {
    return 32L * transitions.size() + 100L * states.size();
  }

  /** Describes the current state of the operation's object. */
  String describeState(int operation) {
    return history.model().describe(states.get(currentStates[history.object(operation)]));
  }
}
