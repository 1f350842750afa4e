package minos.history.read.operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import minos.history.JsonValueNormalizer;
import minos.history.Op;
import minos.history.RecordedProcess;
import minos.history.read.event.HistoryAssembler;
import org.jspecify.annotations.Nullable;

/**
 * Creates a history from operations that have a start and an end time, instead of separate events.
 * Two operations are concurrent if one ends at the very time at which the other begins, as in
 * porcupine, unless they are of the same client.
 */
public final class OperationHistoryBuilder {
  /**
   * In nanoseconds since 1970, this is after the year 2250; recorders take about 2^63 for "never".
   */
  static final long END_OF_TIME = 9_000_000_000_000_000_000L;

  /** The difference between this time and every later one is a long. */
  private static final long EARLIEST = END_OF_TIME - Long.MAX_VALUE;

  private final List<Recorded> operations = new ArrayList<>();
  private boolean keepsProcesses;

  /**
   * What a client asked and what came of it.
   *
   * @param type how it ended; nothing is known of the end of an {@link Op.Type#INFO}
   */
  public record Exchange(
      String f, @Nullable Object argument, @Nullable Object result, Op.Type type) {}

  /**
   * An operation with its start and end time.
   *
   * @param further fields without a known meaning; the invocation keeps them
   */
  record Recorded(
      int process,
      @Nullable Object key,
      Exchange said,
      long call,
      long end,
      Map<String, Object> further) {
    Recorded {
      String f = said.f();
      if (said.type() != Op.Type.INFO && end < call) {
        throw new IllegalArgumentException(
            "%s ends at %d, before it begins at %d".formatted(f, end, call));
      }
      if (call < EARLIEST || Math.max(call, end) > END_OF_TIME) {
        throw new IllegalArgumentException(
            "%s has the times %d and %d, which are out of range".formatted(f, call, end));
      }
      // Fails here, where the place in the file is known, and not when the ops are created.
      key = JsonValueNormalizer.canonical(key);
      said =
          new Exchange(
              f,
              JsonValueNormalizer.canonical(said.argument()),
              JsonValueNormalizer.canonical(said.result()),
              said.type());
      further = JsonValueNormalizer.canonicalFields(further);
    }
  }

  private record Event(long time, boolean ends, int operation) {}

  void add(Recorded operation) {
    operations.add(operation);
  }

  /**
   * @throws IllegalArgumentException if it ends before it begins, or a value is no JSON value
   */
  public void add(int client, @Nullable Object key, Exchange said, long call, long end) {
    add(new Recorded(client, key, said, call, end, Map.of()));
  }

  /** Keeps the {@link RecordedProcess} of operations that get another one. */
  public void keepProcesses() {
    keepsProcesses = true;
  }

  int size() {
    return operations.size();
  }

  /** Makes the outcome of the operation with this number unknown. */
  void doubt(int number) {
    Recorded was = operations.get(number);
    operations.set(
        number,
        new Recorded(
            was.process(),
            was.key(),
            new Exchange(was.said().f(), was.said().argument(), null, Op.Type.INFO),
            was.call(),
            was.call(),
            was.further()));
  }

  /**
   * Multiplies all times so far.
   *
   * @throws ArithmeticException if they become too large
   */
  void scaleTimes(long factor) {
    operations.replaceAll(operation ->
        new Recorded(
            operation.process(),
            operation.key(),
            operation.said(),
            Math.multiplyExact(operation.call(), factor),
            Math.multiplyExact(operation.end(), factor),
            operation.further()));
  }

  /** Returns the history, with its events ordered by time. */
  public HistoryAssembler columns() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      Recorded operation = operations.get(i);
      events.add(new Event(operation.call(), false, i));
      if (operation.said().type() != Op.Type.INFO) {
        events.add(new Event(operation.end(), true, i));
      }
    }
    events.sort(order());
    HistoryAssembler columns = new HistoryAssembler();
    columns.noteKeys(operations.stream().anyMatch(operation -> operation.key() != null));
    long begin = events.isEmpty() ? 0 : events.getFirst().time();
    int[] processes = processes(events);
    for (Event event : events) {
      Recorded operation = operations.get(event.operation());
      columns.addInOrder(
          new Op(
              columns.numbering().nextIndex(),
              event.time() - begin,
              processes[event.operation()],
              event.ends() ? operation.said().type() : Op.Type.INVOKE,
              operation.said().f(),
              operation.key(),
              event.ends() ? operation.said().result() : operation.said().argument(),
              event.ends() ? Map.of() : further(operation, processes[event.operation()])));
    }
    return columns;
  }

  private Map<String, Object> further(Recorded operation, int process) {
    if (!keepsProcesses || process == operation.process()) {
      return operation.further();
    }
    Map<String, Object> further = new TreeMap<>(operation.further());
    further.put(RecordedProcess.FIELD, (long) operation.process());
    return further;
  }

  private Comparator<Event> order() {
    TouchingOperations touching = TouchingOperations.of(operations);
    ToIntFunction<Event> turn =
        event ->
            touching.keepsOrder(operations.get(event.operation()), event.time())
                ? 0
                : event.ends() ? 1 : -1;
    return Comparator.comparingLong(Event::time)
        .thenComparingInt(turn)
        .thenComparing((one, other) ->
            turn.applyAsInt(one) == 0
                ? TouchingOperations.BY_TIME.compare(
                    operations.get(one.operation()), operations.get(other.operation()))
                : 0)
        .thenComparingInt(Event::operation)
        .thenComparing(Event::ends);
  }

  /** See {@link TouchingOperations#unordered}. */
  int unorderedTies() {
    return TouchingOperations.of(operations).unordered();
  }

  /**
   * Returns a process for each operation, so that no process has several operations open at once.
   */
  private int[] processes(List<Event> events) {
    int[] processes = new int[operations.size()];
    Set<Integer> open = new HashSet<>();
    Map<Integer, Integer> last = new HashMap<>();
    for (Event event : events) {
      int by = operations.get(event.operation()).process();
      if (event.ends()) {
        open.remove(processes[event.operation()]);
        continue;
      }
      int process = open.contains(by) ? last.getOrDefault(by, by) : by;
      while (!open.add(process)) {
        process = HistoryAssembler.nextProcess(process);
      }
      last.put(by, process);
      processes[event.operation()] = process;
    }
    return processes;
  }
}
