package minos.check.anomaly.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.dependency.UnorderedWrites;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of all transactions that explains each read, if the order of the writes is
 * unknown. It starts with an order that keeps all known dependencies and looks for transactions
 * that do not fit in it. Each of them can move in one of two directions. If only one is possible,
 * that is a new dependency; otherwise the search guesses, and after a contradiction returns to the
 * last guess that contributed to it.
 */
public final class OrderSearch {
  private final FilteredDependencyGraph view;
  private final List<UnorderedWrites> keys;
  private final int maxBacktracks;
  private final BooleanSupplier isTimedOut;
  private final DynamicTopologicalOrder order;

  /** For each transaction, the keys that it wrote or read. */
  private final int[][] keysOf;

  /** Keys to examine, as a queue and as a set. */
  private final ArrayDeque<Integer> pendingKeys = new ArrayDeque<>();

  private final BitSet isPending = new BitSet();
  private final List<Guess> guesses = new ArrayList<>();
  private boolean mayGuess;
  private int backtracks;
  private @Nullable OrderConflict lastConflict;
  private @Nullable Contradiction contradiction;

  /**
   * Two transactions that wrote one key, and a third one that read the value of the first.
   *
   * @param reader -1 if there is none, since both writers overwrote the same version
   */
  public record OrderConflict(int key, int writer, int other, int reader) {}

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
      List<UnorderedWrites> keys,
      int maxBacktracks,
      BooleanSupplier isTimedOut) {
    this.maxBacktracks = maxBacktracks;
    this.view = view;
    this.keys = keys;
    this.isTimedOut = isTimedOut;
    order = new DynamicTopologicalOrder(view, priorities);
    keysOf = new int[view.graph().transactions()][];
    for (int key = 0; key < keys.size(); key++) {
      for (int writer : keys.get(key).writers()) {
        addKey(writer, key);
      }
      for (int[] readers : keys.get(key).readers()) {
        for (int reader : readers) {
          addKey(reader, key);
        }
      }
      enqueue(key);
    }
  }

  private void addKey(int transaction, int key) {
    int[] before = keysOf[transaction] == null ? new int[0] : keysOf[transaction];
    keysOf[transaction] = Arrays.copyOf(before, before.length + 1);
    keysOf[transaction][before.length] = key;
  }

  CommitOrder search() {
    ArrayDeque<Integer> undecided = new ArrayDeque<>();
    while (true) {
      if (isTimedOut.getAsBoolean()) {
        return CommitOrder.NOT_FOUND;
      }
      mayGuess = pendingKeys.isEmpty();
      Integer key = mayGuess ? undecided.poll() : pendingKeys.poll();
      if (key == null) {
        return CommitOrder.of(view, order.states());
      }
      if (!mayGuess) {
        isPending.clear(key);
      }
      Optional<DependencyReason> failure = resolveConflicts(key, undecided);
      if (failure.isPresent()) {
        enqueue(key);
        if (!backtrack(failure.get())) {
          return new CommitOrder(null, contradiction);
        }
        if (++backtracks > maxBacktracks) {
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

  private void onMoved(int state) {
    int node = view.node(state);
    if (node < keysOf.length && keysOf[node] != null) {
      for (int key : keysOf[node]) {
        enqueue(key);
      }
    }
  }

  /**
   * Resolves the conflicts of one key, by guesses only if {@code mayGuess} is set; returns the
   * reason if a conflict has no solution.
   */
  private Optional<DependencyReason> resolveConflicts(int key, ArrayDeque<Integer> undecided) {
    boolean hasUnresolved = false;
    for (Choice conflict : conflicts(keys.get(key))) {
      Choice choice =
          distance(conflict) > distance(conflict.flipped()) ? conflict.flipped() : conflict;
      if (distance(choice) < 0) {
        continue; // resolved by an earlier move
      }
      if (order.wouldCloseCycle(choice.source, choice.target)) {
        DependencyReason one = order.causeOfCycle(choice.source);
        if (order.wouldCloseCycle(choice.otherSource, choice.otherTarget)) {
          DependencyReason other = order.causeOfCycle(choice.otherSource);
          lastConflict = choice.conflict;
          return Optional.of(DependencyReason.of(List.of(), List.of(one, other)));
        }
        order.add(choice.otherSource, choice.otherTarget, one, this::onMoved);
      } else if (order.wouldCloseCycle(choice.otherSource, choice.otherTarget)) {
        DependencyReason other = order.causeOfCycle(choice.otherSource);
        order.add(choice.source, choice.target, other, this::onMoved);
      } else if (mayGuess) {
        guesses.add(new Guess(choice, order.addedEdges()));
        DependencyReason guess = DependencyReason.guess(guesses.size() - 1);
        order.add(choice.source, choice.target, guess, this::onMoved);
      } else {
        hasUnresolved = true;
        continue;
      }
      enqueue(key);
    }
    if (hasUnresolved) {
      undecided.add(key);
    }
    return Optional.empty();
  }

  /** How far the first edge goes against the order; negative if it agrees. */
  private int distance(Choice choice) {
    return order.position(choice.source) - order.position(choice.target);
  }

  /** Reverses the last guess that contributed to a contradiction; false if there was none. */
  private boolean backtrack(DependencyReason failure) {
    DependencyReason cause = failure;
    while (!cause.guesses().isEmpty()) {
      int last = cause.guesses().length() - 1;
      Guess guess = guesses.get(last);
      order.shrinkTo(guess.edgesBefore);
      guesses.subList(last, guesses.size()).clear();
      cause = cause.without(last);
      Choice flipped = guess.choice.flipped();
      if (!order.wouldCloseCycle(flipped.source, flipped.target)) {
        order.add(flipped.source, flipped.target, cause, this::onMoved);
        return true;
      }
      cause = DependencyReason.of(List.of(), List.of(cause, order.causeOfCycle(flipped.source)));
    }
    OrderConflict conflict = Objects.requireNonNull(lastConflict);
    Set<Integer> involved = cause.involved();
    involved.addAll(List.of(conflict.writer, conflict.other, conflict.reader));
    involved.remove(-1);
    contradiction = new Contradiction(conflict, involved.stream().sorted().toList());
    return false;
  }

  /** Transactions of one key that do not fit in the order, and how each can move. */
  private List<Choice> conflicts(UnorderedWrites key) {
    int size = key.writers().length;
    long[] byCommit = new long[size];
    for (int at = 0; at < size; at++) {
      byCommit[at] = (long) order.position(view.commitState(key.writers()[at])) << 32 | at;
    }
    Arrays.sort(byCommit);
    List<Choice> choices = new ArrayList<>();
    if (view.hasSnapshots() && !view.allowsWriteConflicts()) {
      for (int at = 1; at < size; at++) {
        int one = key.writers()[(int) byCommit[at - 1]];
        int other = key.writers()[(int) byCommit[at]];
        if (order.position(view.startState(other)) < order.position(view.commitState(one))) {
          OrderConflict conflict = new OrderConflict(key.key(), one, other, -1);
          choices.add(
              new Choice(
                  conflict,
                  view.commitState(one),
                  view.startState(other),
                  view.commitState(other),
                  view.startState(one)));
        }
      }
    }
    for (int at = 0; at < size; at++) {
      int writer = key.writers()[(int) byCommit[at]];
      for (int reader : key.readers()[(int) byCommit[at]]) {
        int between = lastBefore(byCommit, order.position(view.startState(reader)));
        int other = key.writers()[(int) byCommit[between]];
        if (between != at) {
          choices.add(
              new Choice(
                  new OrderConflict(key.key(), writer, other, reader),
                  view.startState(reader),
                  view.commitState(other),
                  view.commitState(other),
                  view.allowsWriteConflicts()
                      ? view.commitState(writer)
                      : view.startState(writer)));
        }
      }
    }
    return choices;
  }

  /**
   * Finds the last writer before the position of a reader; there is one, since the reader comes
   * after the writer of its value.
   */
  private static int lastBefore(long[] byCommit, int place) {
    int at = Arrays.binarySearch(byCommit, (long) place << 32);
    return (at < 0 ? -at - 1 : at) - 1;
  }
}
