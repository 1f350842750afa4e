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
  private final int retreatsMax;
  private final BooleanSupplier isOver;
  private final DynamicTopologicalOrder order;

  /** For each transaction, the keys that it wrote or read. */
  private final int[][] keysOf;

  /** Keys to examine, as a queue and as a set. */
  private final ArrayDeque<Integer> open = new ArrayDeque<>();

  private final BitSet isOpen = new BitSet();
  private final List<Guess> guesses = new ArrayList<>();
  private boolean mayGuess;
  private int retreats;
  private @Nullable OrderConflict last;
  private @Nullable Contradiction contradiction;

  /**
   * Two transactions that wrote one key, and a third one that read the value of the first.
   *
   * @param reader -1 if there is none, since both writers overwrote the same version
   */
  public record OrderConflict(int key, int writer, int other, int reader) {}

  /** Two edges, one of which must hold. */
  private record Choice(
      OrderConflict misfit, int source, int target, int otherSource, int otherTarget) {
    Choice turned() {
      return new Choice(misfit, otherSource, otherTarget, source, target);
    }
  }

  /**
   * The reason why there is no order.
   *
   * @param misfit the last one without a solution
   * @param transactions that contribute to it, in ascending order
   */
  public record Contradiction(OrderConflict misfit, List<Integer> transactions) {}

  /**
   * @param before number of edges before the guess
   */
  private record Guess(Choice choice, int before) {}

  /**
   * @param view without a cycle
   * @param wish preferred position of each transaction
   * @param retreatsMax how many guesses may be undone
   */
  OrderSearch(
      FilteredDependencyGraph view,
      int[] wish,
      List<UnorderedWrites> keys,
      int retreatsMax,
      BooleanSupplier isOver) {
    this.retreatsMax = retreatsMax;
    this.view = view;
    this.keys = keys;
    this.isOver = isOver;
    order = new DynamicTopologicalOrder(view, wish);
    keysOf = new int[view.graph().transactions()][];
    for (int key = 0; key < keys.size(); key++) {
      for (int writer : keys.get(key).writers()) {
        note(writer, key);
      }
      for (int[] readers : keys.get(key).readers()) {
        for (int reader : readers) {
          note(reader, key);
        }
      }
      open(key);
    }
  }

  private void note(int transaction, int key) {
    int[] before = keysOf[transaction] == null ? new int[0] : keysOf[transaction];
    keysOf[transaction] = Arrays.copyOf(before, before.length + 1);
    keysOf[transaction][before.length] = key;
  }

  CommitOrder search() {
    ArrayDeque<Integer> undecided = new ArrayDeque<>();
    while (true) {
      if (isOver.getAsBoolean()) {
        return CommitOrder.NOT_FOUND;
      }
      mayGuess = open.isEmpty();
      Integer key = mayGuess ? undecided.poll() : open.poll();
      if (key == null) {
        return CommitOrder.of(view, order.states());
      }
      if (!mayGuess) {
        isOpen.clear(key);
      }
      Optional<DependencyReason> wrong = settle(key, undecided);
      if (wrong.isPresent()) {
        open(key);
        if (!goBack(wrong.get())) {
          return new CommitOrder(null, contradiction);
        }
        if (++retreats > retreatsMax) {
          return CommitOrder.NOT_FOUND;
        }
      }
    }
  }

  private void open(int key) {
    if (!isOpen.get(key)) {
      isOpen.set(key);
      open.add(key);
    }
  }

  private void moved(int state) {
    int node = view.node(state);
    if (node < keysOf.length && keysOf[node] != null) {
      for (int key : keysOf[node]) {
        open(key);
      }
    }
  }

  /**
   * Resolves the conflicts of one key, by guesses only if {@code mayGuess} is set; returns the
   * reason if a conflict has no solution.
   */
  private Optional<DependencyReason> settle(int key, ArrayDeque<Integer> undecided) {
    boolean isLeft = false;
    for (Choice misfit : conflicts(keys.get(key))) {
      Choice choice = distance(misfit) > distance(misfit.turned()) ? misfit.turned() : misfit;
      if (distance(choice) < 0) {
        continue; // moved out of the way meanwhile
      }
      if (order.closes(choice.source, choice.target)) {
        DependencyReason one = order.causeOfCycle(choice.source);
        if (order.closes(choice.otherSource, choice.otherTarget)) {
          DependencyReason other = order.causeOfCycle(choice.otherSource);
          last = choice.misfit;
          return Optional.of(DependencyReason.of(List.of(), List.of(one, other)));
        }
        order.add(choice.otherSource, choice.otherTarget, one, this::moved);
      } else if (order.closes(choice.otherSource, choice.otherTarget)) {
        DependencyReason other = order.causeOfCycle(choice.otherSource);
        order.add(choice.source, choice.target, other, this::moved);
      } else if (mayGuess) {
        guesses.add(new Guess(choice, order.size()));
        DependencyReason guess = DependencyReason.guess(guesses.size() - 1);
        order.add(choice.source, choice.target, guess, this::moved);
      } else {
        isLeft = true;
        continue;
      }
      open(key);
    }
    if (isLeft) {
      undecided.add(key);
    }
    return Optional.empty();
  }

  /** How far the first edge goes against the order; negative if it agrees. */
  private int distance(Choice choice) {
    return order.place(choice.source) - order.place(choice.target);
  }

  /** Reverses the last guess that contributed to a contradiction; false if there was none. */
  private boolean goBack(DependencyReason wrong) {
    DependencyReason cause = wrong;
    while (!cause.guesses().isEmpty()) {
      int last = cause.guesses().length() - 1;
      Guess guess = guesses.get(last);
      order.shrinkTo(guess.before);
      guesses.subList(last, guesses.size()).clear();
      cause = cause.without(last);
      Choice turned = guess.choice.turned();
      if (!order.closes(turned.source, turned.target)) {
        order.add(turned.source, turned.target, cause, this::moved);
        return true;
      }
      cause = DependencyReason.of(List.of(), List.of(cause, order.causeOfCycle(turned.source)));
    }
    OrderConflict misfit = Objects.requireNonNull(last);
    Set<Integer> involved = cause.involved();
    involved.addAll(List.of(misfit.writer, misfit.other, misfit.reader));
    involved.remove(-1);
    contradiction = new Contradiction(misfit, involved.stream().sorted().toList());
    return false;
  }

  /** Transactions of one key that do not fit in the order, and how each can move. */
  private List<Choice> conflicts(UnorderedWrites key) {
    int size = key.writers().length;
    long[] byCommit = new long[size];
    for (int at = 0; at < size; at++) {
      byCommit[at] = (long) order.place(view.end(key.writers()[at])) << 32 | at;
    }
    Arrays.sort(byCommit);
    List<Choice> choices = new ArrayList<>();
    if (view.apart() && !view.letsWritesOverlap()) {
      for (int at = 1; at < size; at++) {
        int one = key.writers()[(int) byCommit[at - 1]];
        int other = key.writers()[(int) byCommit[at]];
        if (order.place(view.begin(other)) < order.place(view.end(one))) {
          OrderConflict misfit = new OrderConflict(key.key(), one, other, -1);
          choices.add(
              new Choice(
                  misfit, view.end(one), view.begin(other), view.end(other), view.begin(one)));
        }
      }
    }
    for (int at = 0; at < size; at++) {
      int writer = key.writers()[(int) byCommit[at]];
      for (int reader : key.readers()[(int) byCommit[at]]) {
        int between = lastBefore(byCommit, order.place(view.begin(reader)));
        int other = key.writers()[(int) byCommit[between]];
        if (between != at) {
          choices.add(
              new Choice(
                  new OrderConflict(key.key(), writer, other, reader),
                  view.begin(reader),
                  view.end(other),
                  view.end(other),
                  view.letsWritesOverlap() ? view.end(writer) : view.begin(writer)));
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
