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
 * Creates a history from operations with a start and an end time, instead of separate events. As in
 * porcupine, two operations are concurrent if one ends exactly when the other starts, unless the
 * same client ran both.
 */
public final class OperationHistoryBuilder {
  /** As epoch nanoseconds, this is after the year 2250; recorders write about 2^63 for "never". */
  static final long END_OF_TIME = 9_000_000_000_000_000_000L;

  /** The earliest time for which {@code END_OF_TIME - time} does not overflow. */
  private static final long TIME_MIN = END_OF_TIME - Long.MAX_VALUE;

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
   * @param extraFields unrecognized fields, which are copied to the invocation
   */
  record TimedOperation(
      int process,
      @Nullable Object key,
      Exchange exchange,
      long start,
      long end,
      Map<String, Object> extraFields) {
    TimedOperation {
      String f = exchange.f();
      if (exchange.type() != Op.Type.INFO && end < start) {
        throw new IllegalArgumentException(
            "%s ends at %d, before it begins at %d".formatted(f, end, start));
      }
      if (start < TIME_MIN || Math.max(start, end) > END_OF_TIME) {
        throw new IllegalArgumentException(
            "%s has the times %d and %d, which are out of range".formatted(f, start, end));
      }
      // Normalize now, so that an error is reported with its position in the file.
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
  public void add(int client, @Nullable Object key, Exchange exchange, long start, long end) {
    add(new TimedOperation(client, key, exchange, start, end, Map.of()));
  }

  /** Stores the original process of each renumbered operation as a {@link RecordedProcess}. */
  public void keepProcesses() {
    keepsProcesses = true;
  }

  int size() {
    return operations.size();
  }

  /** Marks the outcome of the operation at this index as unknown. */
  void markUnknown(int index) {
    TimedOperation original = operations.get(index);
    operations.set(
        index,
        new TimedOperation(
            original.process(),
            original.key(),
            new Exchange(
                original.exchange().f(), original.exchange().argument(), null, Op.Type.INFO),
            original.start(),
            original.start(),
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
            Math.multiplyExact(operation.start(), factor),
            Math.multiplyExact(operation.end(), factor),
            operation.extraFields()));
  }

  /** Returns the history, with its events ordered by time. */
  public HistoryAssembler build() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      TimedOperation operation = operations.get(i);
      events.add(new Event(operation.start(), false, i));
      if (operation.exchange().type() != Op.Type.INFO) {
        events.add(new Event(operation.end(), true, i));
      }
    }
    events.sort(eventOrder());
    HistoryAssembler assembler = new HistoryAssembler();
    assembler.noteKeyField(operations.stream().anyMatch(operation -> operation.key() != null));
    long startTime = events.isEmpty() ? 0 : events.getFirst().time();
    int[] processes = assignProcesses(events);
    for (Event event : events) {
      TimedOperation operation = operations.get(event.operation());
      assembler.addInOrder(
          new Op(
              assembler.numbering().nextIndex(),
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
    return assembler;
  }

  private Map<String, Object> extraFields(TimedOperation operation, int process) {
    if (!keepsProcesses || process == operation.process()) {
      return operation.extraFields();
    }
    Map<String, Object> extraFields = new TreeMap<>(operation.extraFields());
    extraFields.put(RecordedProcess.FIELD, (long) operation.process());
    return extraFields;
  }

  private Comparator<Event> eventOrder() {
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
    Set<Integer> busy = new HashSet<>();
    Map<Integer, Integer> lastProcessByClient = new HashMap<>();
    for (Event event : events) {
      int client = operations.get(event.operation()).process();
      if (event.isCompletion()) {
        busy.remove(processes[event.operation()]);
        continue;
      }
      int process =
          busy.contains(client) ? lastProcessByClient.getOrDefault(client, client) : client;
      while (!busy.add(process)) {
        process = HistoryAssembler.nextProcess(process);
      }
      lastProcessByClient.put(client, process);
      processes[event.operation()] = process;
    }
    return processes;
  }
}
