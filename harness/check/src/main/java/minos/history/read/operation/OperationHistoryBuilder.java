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

  /** The earliest time whose difference to every later time fits in a long. */
  private static final long EARLIEST = END_OF_TIME - Long.MAX_VALUE;

  private final List<TimedOperation> operations = new ArrayList<>();
  private boolean keepsProcesses;

  /**
   * A client's request and its outcome.
   *
   * @param type how the operation ended; for {@link Op.Type#INFO} the end is unknown
   */
  public record Exchange(
      String f, @Nullable Object argument, @Nullable Object result, Op.Type type) {}

  /**
   * An operation with its start and end time.
   *
   * @param extraFields fields without a known meaning; the invocation keeps them
   */
  record TimedOperation(
      int process,
      @Nullable Object key,
      Exchange exchange,
      long call,
      long end,
      Map<String, Object> extraFields) {
    TimedOperation {
      String f = exchange.f();
      if (exchange.type() != Op.Type.INFO && end < call) {
        throw new IllegalArgumentException(
            "%s ends at %d, before it begins at %d".formatted(f, end, call));
      }
      if (call < EARLIEST || Math.max(call, end) > END_OF_TIME) {
        throw new IllegalArgumentException(
            "%s has the times %d and %d, which are out of range".formatted(f, call, end));
      }
      // Fails here, where the place in the file is known, and not when the ops are created.
      key = JsonValueNormalizer.canonical(key);
      exchange =
          new Exchange(
              f,
              JsonValueNormalizer.canonical(exchange.argument()),
              JsonValueNormalizer.canonical(exchange.result()),
              exchange.type());
      extraFields = JsonValueNormalizer.canonicalFields(extraFields);
    }
  }

  private record Event(long time, boolean isCompletion, int operation) {}

  void add(TimedOperation operation) {
    operations.add(operation);
  }

  /**
   * Adds an operation.
   *
   * @throws IllegalArgumentException if it ends before it begins, or a value is not a JSON value
   */
  public void add(int client, @Nullable Object key, Exchange exchange, long call, long end) {
    add(new TimedOperation(client, key, exchange, call, end, Map.of()));
  }

  /** Keeps the {@link RecordedProcess} of operations that are assigned to another process. */
  public void keepProcesses() {
    keepsProcesses = true;
  }

  int size() {
    return operations.size();
  }

  /** Makes the outcome of the operation with this number unknown. */
  void markUnknown(int number) {
    TimedOperation original = operations.get(number);
    operations.set(
        number,
        new TimedOperation(
            original.process(),
            original.key(),
            new Exchange(
                original.exchange().f(), original.exchange().argument(), null, Op.Type.INFO),
            original.call(),
            original.call(),
            original.extraFields()));
  }

  /**
   * Multiplies all times so far.
   *
   * @throws ArithmeticException if they become too large
   */
  void scaleTimes(long factor) {
    operations.replaceAll(operation ->
        new TimedOperation(
            operation.process(),
            operation.key(),
            operation.exchange(),
            Math.multiplyExact(operation.call(), factor),
            Math.multiplyExact(operation.end(), factor),
            operation.extraFields()));
  }

  /** Returns the history, with its events ordered by time. */
  public HistoryAssembler build() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      TimedOperation operation = operations.get(i);
      events.add(new Event(operation.call(), false, i));
      if (operation.exchange().type() != Op.Type.INFO) {
        events.add(new Event(operation.end(), true, i));
      }
    }
    events.sort(order());
    HistoryAssembler columns = new HistoryAssembler();
    columns.noteKeys(operations.stream().anyMatch(operation -> operation.key() != null));
    long startTime = events.isEmpty() ? 0 : events.getFirst().time();
    int[] processes = assignProcesses(events);
    for (Event event : events) {
      TimedOperation operation = operations.get(event.operation());
      columns.addInOrder(
          new Op(
              columns.numbering().nextIndex(),
              event.time() - startTime,
              processes[event.operation()],
              event.isCompletion() ? operation.exchange().type() : Op.Type.INVOKE,
              operation.exchange().f(),
              operation.key(),
              event.isCompletion()
                  ? operation.exchange().result()
                  : operation.exchange().argument(),
              event.isCompletion()
                  ? Map.of()
                  : extraFields(operation, processes[event.operation()])));
    }
    return columns;
  }

  private Map<String, Object> extraFields(TimedOperation operation, int process) {
    if (!keepsProcesses || process == operation.process()) {
      return operation.extraFields();
    }
    Map<String, Object> extraFields = new TreeMap<>(operation.extraFields());
    extraFields.put(RecordedProcess.FIELD, (long) operation.process());
    return extraFields;
  }

  private Comparator<Event> order() {
    TouchingOperations touching = TouchingOperations.of(operations);
    ToIntFunction<Event> tieRank =
        event ->
            touching.keepsOrder(operations.get(event.operation()), event.time())
                ? 0
                : event.isCompletion() ? 1 : -1;
    return Comparator.comparingLong(Event::time)
        .thenComparingInt(tieRank)
        .thenComparing((one, other) ->
            tieRank.applyAsInt(one) == 0
                ? TouchingOperations.BY_TIME.compare(
                    operations.get(one.operation()), operations.get(other.operation()))
                : 0)
        .thenComparingInt(Event::operation)
        .thenComparing(Event::isCompletion);
  }

  /** See {@link TouchingOperations#unorderedPairs}. */
  int unorderedTies() {
    return TouchingOperations.of(operations).unorderedPairs();
  }

  /**
   * Returns a process for each operation, so that no process has several operations open at once.
   */
  private int[] assignProcesses(List<Event> events) {
    int[] processes = new int[operations.size()];
    Set<Integer> open = new HashSet<>();
    Map<Integer, Integer> lastProcessByClient = new HashMap<>();
    for (Event event : events) {
      int client = operations.get(event.operation()).process();
      if (event.isCompletion()) {
        open.remove(processes[event.operation()]);
        continue;
      }
      int process =
          open.contains(client) ? lastProcessByClient.getOrDefault(client, client) : client;
      while (!open.add(process)) {
        process = HistoryAssembler.nextProcess(process);
      }
      lastProcessByClient.put(client, process);
      processes[event.operation()] = process;
    }
    return processes;
  }
}
