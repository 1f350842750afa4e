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
 * The beginning of an order of all operations that keeps the order of each process. Operations can
 * be added and taken back.
 */
final class Interleaving<S> {
  static final int NONE = -1;
  static final int FOREVER = Integer.MAX_VALUE;

  private final OperationsByProcess<S> programs;
  private final int[] positions;

  /** The state of each object, by its number in {@link #states}. */
  private final int[] current;

  private final List<S> states = new ArrayList<>();
  private final Map<S, Integer> numbers = new HashMap<>();
  private final DenseNumbering transitions = new DenseNumbering();
  private int[] targets = new int[16];

  /** For each operation in the order, its process and the state of its object before it. */
  private final int[] processes;

  private final int[] operations;
  private final int[] before;
  private int size;
  private int done;
  private long high;
  private long low;

  /**
   * For each value of a register, the operations left that must find it, and those that leave it.
   */
  private final Map<Held, NavigableSet<Integer>> finders = new HashMap<>();

  private final Map<Held, NavigableSet<Integer>> leavers = new HashMap<>();

  private record Held(int object, Optional<Object> value) {}

  /**
   * Stands for the positions of all processes and the states of all objects, by 128 bits of a hash.
   */
  record Fingerprint(long high, long low) {}

  Interleaving(OperationsByProcess<S> programs) {
    this.programs = programs;
    positions = new int[programs.all().size()];
    current = new int[programs.objects()];
    Arrays.fill(current, number(programs.model().initial()));
    processes = new int[programs.size()];
    operations = new int[programs.size()];
    before = new int[programs.size()];
    programs
        .all()
        .forEach(program -> Arrays.stream(program).forEach(operation -> setLeft(operation, true)));
  }

  private int number(S state) {
    return numbers.computeIfAbsent(
        state,
        fresh -> {
          states.add(fresh);
          return states.size() - 1;
        });
  }

  /** The next operation of a process; {@link #NONE} after its last one. */
  int next(int process) {
    int[] program = programs.all().get(process);
    return positions[process] < program.length ? program[positions[process]] : NONE;
  }

  /**
   * The number of the state after an operation, if it came now; {@link #NONE} if it does not fit.
   */
  int after(int operation) {
    return after(current[programs.object(operation)], operation);
  }

  int after(int state, int operation) {
    int known = transitions.size();
    int transition = transitions.of((long) state << 32 | programs.kind(operation));
    if (transition == known) {
      targets = known == targets.length ? Arrays.copyOf(targets, 2 * known) : targets;
      targets[transition] =
          programs
              .model()
              .step(states.get(state), programs.call(operation))
              .map(this::number)
              .orElse(NONE);
    }
    return targets[transition];
  }

  boolean fits(int operation) {
    return operation != NONE && after(operation) != NONE;
  }

  /** Adds all reads that fit, which cannot do harm. */
  void addReads() {
    for (int process = 0; process < positions.length; process++) {
      while (next(process) != NONE && programs.onlyReads(next(process)) && fits(next(process))) {
        add(process);
      }
    }
  }

  /** The next operations of all processes that must still come. */
  int[] required() {
    return IntStream.range(0, positions.length)
        .map(this::next)
        .filter(next -> next != NONE && programs.isOk(next))
        .toArray();
  }

  /** The operation at a place of the order. */
  int at(int place) {
    return operations[place];
  }

  /** Adds the next operation of a process, which must fit. */
  void add(int process) {
    int operation = next(process);
    processes[size] = process;
    operations[size] = operation;
    before[size++] = current[programs.object(operation)];
    change(process, 1, operation, after(operation));
  }

  /** Takes back all operations after the first ones. */
  void shrinkTo(int length) {
    while (size > length) {
      int process = processes[--size];
      change(process, -1, operations[size], before[size]);
    }
  }

  private void change(int process, int by, int operation, int state) {
    int object = programs.object(operation);
    flip(operation);
    flip(~((long) object << 32 | current[object]));
    flip(~((long) object << 32 | state));
    current[object] = state;
    positions[process] += by;
    done += programs.isOk(operation) ? by : 0;
    setLeft(operation, by < 0);
  }

  private void flip(long fact) {
    SplittableRandom bits = new SplittableRandom(fact);
    high ^= bits.nextLong();
    low ^= bits.nextLong();
  }

  private void setLeft(int operation, boolean isLeft) {
    programs
        .access(operation)
        .ifPresent(access -> {
          if (access.finds() && programs.isOk(operation)) {
            set(finders, operation, access.found(), isLeft);
          }
          if (access.leaves()) {
            set(leavers, operation, access.left(), isLeft);
          }
        });
  }

  private void set(
      Map<Held, NavigableSet<Integer>> byValue,
      int operation,
      @Nullable Object value,
      boolean isLeft) {
    NavigableSet<Integer> left =
        byValue.computeIfAbsent(
            new Held(programs.object(operation), Optional.ofNullable(value)),
            none -> new TreeSet<>());
    if (isLeft) {
      left.add(operation);
    } else {
      left.remove(operation);
    }
  }

  /**
   * For how many events an operation that needs the register's value would have to wait beyond its
   * end, if this update came now; {@link #FOREVER} if no other write brings the value back.
   */
  int delayCausedBy(int update) {
    int object = programs.object(update);
    if (!programs.areRegisters() || after(update) == current[object]) {
      return 0;
    }
    Held held = new Held(object, ((Optional<?>) states.get(current[object])).map(value -> value));
    Optional<Integer> finder = first(finders, held, update);
    return finder.isEmpty()
        ? 0
        : first(leavers, held, update)
            .map(leaver -> Math.max(0, programs.began(leaver) - programs.ended(finder.get())))
            .orElse(FOREVER);
  }

  private static Optional<Integer> first(
      Map<Held, NavigableSet<Integer>> byValue, Held held, int except) {
    NavigableSet<Integer> left = byValue.get(held);
    if (left == null || left.isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(left.first() == except ? left.higher(except) : left.first());
  }

  int size() {
    return size;
  }

  /** The number of ok operations in the order. */
  int done() {
    return done;
  }

  Fingerprint fingerprint() {
    return new Fingerprint(high, low);
  }

  /** About how much memory the known transitions take. */
  long bytes() {
    return 32L * transitions.size() + 100L * states.size();
  }

  /** The state of an operation's object, in words. */
  String state(int operation) {
    return programs.model().describe(states.get(current[programs.object(operation)]));
  }
}
