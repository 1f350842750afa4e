package minos.check.anomaly.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.dependency.DependencyFinder.UnorderedWrites;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a transaction order consistent with all reads when the version order is unknown.
 * Starts from a topological order of the known dependencies and fixes conflicts.
 *
 * <p>Example: R read from W1, but W2, another writer of that key, lies between them. An edge from R
 * to W2 fixes that, and so does one from W2 to W1. If one edge would close a cycle, the other is
 * forced. Otherwise the search guesses. On a contradiction, it backjumps to the latest guess
 * involved.
 *
 * <p>The search orders <em>states</em>: the start and the commit of each transaction. At isolation
 * levels without snapshots, the two are the same state.
 */
public final class OrderSearch {
  private static final int NO_READER = -1;

  private final FilteredDependencyGraph view;

  /** The search identifies a key by its index in this list. */
  private final List<UnorderedWrites> writesByKey;

  private final int maxBacktracks;
  private final BooleanSupplier isTimedOut;
  private final DynamicTopologicalOrder order;

  /** For each transaction, the keys that it wrote or read. */
  private final int[][] keysByTransaction;

  /** Keys to examine, as a queue and as a set. */
  private final ArrayDeque<Integer> pendingKeys = new ArrayDeque<>();

  private final BitSet isPending = new BitSet();
  private final List<Guess> guesses = new ArrayList<>();
  private boolean mayGuess;
  private int backtracks;
  private @Nullable OrderConflict lastConflict;
  private @Nullable Contradiction contradiction;

  /**
   * Two writers of a key, and a reader of the first writer's value.
   *
   * @param reader negative for a write-write conflict, which has no reader
   */
  public record OrderConflict(int key, int writer, int otherWriter, int reader) {}

  /** Two edges, one of which must hold. */
  private record Choice(
      OrderConflict conflict, int source, int target, int otherSource, int otherTarget) {
    Choice flipped() {
      return new Choice(conflict, otherSource, otherTarget, source, target);
    }
  }

  /**
   * The reason why there is no order.
   *
   * @param conflict the last conflict without a solution
   * @param transactions the transactions involved, in ascending order
   */
  public record Contradiction(OrderConflict conflict, List<Integer> transactions) {}

  /**
   * A choice that may have to be undone.
   *
   * @param edgesBefore number of edges before the guess
   */
  private record Guess(Choice choice, int edgesBefore) {}

  /**
   * Prepares the search.
   *
   * @param view an acyclic graph
   * @param priorities the preferred position of each transaction
   * @param maxBacktracks how many guesses may be undone
   */
  OrderSearch(
      FilteredDependencyGraph view,
      int[] priorities,
      List<UnorderedWrites> writesByKey,
      int maxBacktracks,
      BooleanSupplier isTimedOut) {
    this.maxBacktracks = maxBacktracks;
    this.view = view;
    this.writesByKey = writesByKey;
    this.isTimedOut = isTimedOut;
    order = new DynamicTopologicalOrder(view, priorities);
    keysByTransaction = new int[view.graph().transactionCount()][];
    for (int key = 0; key < writesByKey.size(); key++) {
      for (int writer : writesByKey.get(key).writers()) {
        addKey(writer, key);
      }
      for (int[] readers : writesByKey.get(key).readers()) {
        for (int reader : readers) {
          addKey(reader, key);
        }
      }
      enqueue(key);
    }
  }

  private void addKey(int transaction, int key) {
    int[] oldKeys =
        keysByTransaction[transaction] == null ? new int[0] : keysByTransaction[transaction];
    keysByTransaction[transaction] = Arrays.copyOf(oldKeys, oldKeys.length + 1);
    keysByTransaction[transaction][oldKeys.length] = key;
  }

  CommitOrder search() {
    ArrayDeque<Integer> keysNeedingGuess = new ArrayDeque<>();
    while (true) {
      if (isTimedOut.getAsBoolean()) {
        return CommitOrder.NOT_FOUND;
      }
      mayGuess = pendingKeys.isEmpty(); // Add all forced edges before guessing.
      Integer key = mayGuess ? keysNeedingGuess.poll() : pendingKeys.poll();
      if (key == null) {
        return CommitOrder.fromStates(view, order.states());
      }
      if (!mayGuess) {
        isPending.clear(key);
      }
      Optional<DependencyReason> failure = resolveConflicts(key, keysNeedingGuess);
      if (failure.isPresent()) {
        enqueue(key);
        if (!tryBacktrack(failure.get())) {
          return new CommitOrder(/* events= */ null, contradiction);
        }
        backtracks++;
        if (backtracks > maxBacktracks) {
          return CommitOrder.NOT_FOUND;
        }
      }
    }
  }

  private void enqueue(int key) {
    if (!isPending.get(key)) {
      isPending.set(key);
      pendingKeys.add(key);
    }
  }

  private void enqueueKeysOf(int state) {
    int node = view.node(state);
    if (node < keysByTransaction.length && keysByTransaction[node] != null) {
      for (int key : keysByTransaction[node]) {
        enqueue(key);
      }
    }
  }

  /**
   * Resolves one key's conflicts, guessing only if {@code mayGuess} is set. If a conflict is
   * unresolvable, returns the reason.
   */
  private Optional<DependencyReason> resolveConflicts(
      int key, ArrayDeque<Integer> keysNeedingGuess) {
    boolean hasUnresolved = false;
    for (Choice conflict : conflicts(writesByKey.get(key))) {
      // Prefer the edge that reorders fewer states.
      Choice choice =
          backwardDistance(conflict) > backwardDistance(conflict.flipped())
              ? conflict.flipped()
              : conflict;
      if (backwardDistance(choice) < 0) {
        continue; // An edge added earlier has resolved this conflict.
      }
      if (order.wouldCloseCycle(choice.source, choice.target)) {
        DependencyReason firstReason = order.cycleReason(choice.source);
        if (order.wouldCloseCycle(choice.otherSource, choice.otherTarget)) {
          DependencyReason secondReason = order.cycleReason(choice.otherSource);
          lastConflict = choice.conflict;
          return Optional.of(firstReason.and(secondReason));
        }
        order.addEdge(choice.otherSource, choice.otherTarget, firstReason, this::enqueueKeysOf);
      } else if (order.wouldCloseCycle(choice.otherSource, choice.otherTarget)) {
        DependencyReason secondReason = order.cycleReason(choice.otherSource);
        order.addEdge(choice.source, choice.target, secondReason, this::enqueueKeysOf);
      } else if (mayGuess) {
        guesses.add(new Guess(choice, order.addedEdgeCount()));
        DependencyReason guess = DependencyReason.guess(guesses.size() - 1);
        order.addEdge(choice.source, choice.target, guess, this::enqueueKeysOf);
      } else {
        hasUnresolved = true;
        continue;
      }
      enqueue(key);
    }
    if (hasUnresolved) {
      keysNeedingGuess.add(key);
    }
    return Optional.empty();
  }

  /** How far the first edge points backwards; negative if it points forwards. */
  private int backwardDistance(Choice choice) {
    return order.position(choice.source) - order.position(choice.target);
  }

  /** Reverses the last guess that contributed to a contradiction; false if there was none. */
  private boolean tryBacktrack(DependencyReason failure) {
    DependencyReason reason = failure;
    while (!reason.guesses().isEmpty()) {
      int lastGuess = reason.guesses().length() - 1; // the highest set bit
      Guess guess = guesses.get(lastGuess);
      order.truncateEdges(guess.edgesBefore);
      guesses.subList(lastGuess, guesses.size()).clear();
      reason = reason.withoutGuess(lastGuess);
      Choice flipped = guess.choice.flipped();
      if (!order.wouldCloseCycle(flipped.source, flipped.target)) {
        order.addEdge(flipped.source, flipped.target, reason, this::enqueueKeysOf);
        return true;
      }
      reason = reason.and(order.cycleReason(flipped.source));
    }
    OrderConflict conflict = Objects.requireNonNull(lastConflict);
    Set<Integer> involved = reason.allTransactions();
    involved.addAll(List.of(conflict.writer, conflict.otherWriter, conflict.reader));
    involved.remove(NO_READER);
    contradiction = new Contradiction(conflict, involved.stream().sorted().toList());
    return false;
  }

  /** One key's conflicts in the current order, each with its two resolutions. */
  private List<Choice> conflicts(UnorderedWrites writes) {
    int size = writes.writers().length;
    // Each entry packs the position of a commit (high half) and its writer's index (low half).
    long[] byCommit = new long[size];
    for (int at = 0; at < size; at++) {
      byCommit[at] = (long) order.position(view.commitState(writes.writers()[at])) << 32 | at;
    }
    Arrays.sort(byCommit);
    List<Choice> choices = new ArrayList<>();
    if (view.hasSnapshots() && !view.allowsWriteConflicts()) {
      // Two writers of a key must not overlap.
      for (int at = 1; at < size; at++) {
        int earlierWriter = writerAt(writes, byCommit, at - 1);
        int otherWriter = writerAt(writes, byCommit, at);
        if (order.position(view.startState(otherWriter))
            < order.position(view.commitState(earlierWriter))) {
          OrderConflict conflict =
              new OrderConflict(writes.key(), earlierWriter, otherWriter, NO_READER);
          choices.add(
              new Choice(
                  conflict,
                  view.commitState(earlierWriter),
                  view.startState(otherWriter),
                  view.commitState(otherWriter),
                  view.startState(earlierWriter)));
        }
      }
    }
    // No other writer may commit between a write and its reader.
    for (int at = 0; at < size; at++) {
      int writer = writerAt(writes, byCommit, at);
      for (int reader : writes.readers()[(int) byCommit[at]]) {
        int lastWriterIndex = lastCommitBefore(byCommit, order.position(view.startState(reader)));
        int otherWriter = writerAt(writes, byCommit, lastWriterIndex);
        if (lastWriterIndex != at) {
          choices.add(
              new Choice(
                  new OrderConflict(writes.key(), writer, otherWriter, reader),
                  view.startState(reader),
                  view.commitState(otherWriter),
                  view.commitState(otherWriter),
                  view.allowsWriteConflicts()
                      ? view.commitState(writer)
                      : view.startState(writer)));
        }
      }
    }
    return choices;
  }

  private static int writerAt(UnorderedWrites writes, long[] byCommit, int at) {
    int writerIndex = (int) byCommit[at];
    return writes.writers()[writerIndex];
  }

  /**
   * Finds the last writer before a reader's position. It always exists, since a reader follows the
   * writer it read from.
   */
  private static int lastCommitBefore(long[] byCommit, int position) {
    int at = Arrays.binarySearch(byCommit, (long) position << 32);
    int insertionPoint = at < 0 ? -at - 1 : at;
    return insertionPoint - 1;
  }

  /**
   * The justification for an edge (one transaction precedes another) that {@link OrderSearch}
   * inferred, or guessed in its backtracking search.
   *
   * @param guesses the indices of the guesses that the edge relies on
   * @param transactions the transactions involved, without duplicates
   * @param premises the reasons for other edges that this edge relies on
   */
  record DependencyReason(
      BitSet guesses, List<Integer> transactions, List<DependencyReason> premises) {

    static DependencyReason guess(int guess) {
      BitSet guesses = new BitSet();
      guesses.set(guess);
      return new DependencyReason(
          guesses, /* transactions= */ List.of(), /* premises= */ List.of());
    }

    static DependencyReason of(List<Integer> transactions, List<DependencyReason> premises) {
      BitSet guesses = new BitSet();
      premises.forEach(premise -> guesses.or(premise.guesses));
      return new DependencyReason(guesses, transactions, premises);
    }

    /** A reason that relies on both this one and the other. */
    DependencyReason and(DependencyReason otherReason) {
      return of(/* transactions= */ List.of(), List.of(this, otherReason));
    }

    /** A copy without one of the guesses. */
    DependencyReason withoutGuess(int guess) {
      BitSet remaining = (BitSet) guesses.clone();
      remaining.clear(guess);
      return new DependencyReason(remaining, transactions, premises);
    }

    /** All transactions that the reason depends on, directly or indirectly. */
    Set<Integer> allTransactions() {
      Set<Integer> involved = new HashSet<>();
      Set<DependencyReason> visited = Collections.newSetFromMap(new IdentityHashMap<>());
      List<DependencyReason> pending = new ArrayList<>(List.of(this));
      while (!pending.isEmpty()) {
        DependencyReason reason = pending.removeLast();
        if (visited.add(reason)) {
          involved.addAll(reason.transactions);
          pending.addAll(reason.premises);
        }
      }
      return involved;
    }
  }
}
