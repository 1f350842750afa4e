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
 * Builds a history from operations with start and end times. As in porcupine, A and B are
 * concurrent if A.end == B.start, unless the same client ran both.
 */
public final class OperationHistoryBuilder {
  /**
   * This time and later ones mean "never returned"; recorders write about 2^63 for that. In epoch
   * nanoseconds, this time is after the year 2250.
   */
  static final long NEVER_NANOS = 9_000_000_000_000_000_000L;

  /** The earliest allowed time; differences from earlier times could overflow. */
  private static final long TIME_MIN = NEVER_NANOS - Long.MAX_VALUE;

  // The order of events with equal times; see eventOrder().
  private static final int INVOCATION_RANK = -1;
  private static final int CLIENT_ORDER_RANK = 0;
  private static final int COMPLETION_RANK = 1;

  private final List<TimedOperation> operations = new ArrayList<>();
  private boolean keepsOriginalProcesses;

  /**
   * A client's request and its outcome.
   *
   * @param type how the operation ended; for {@link Op.Type#INFO} the end is unknown
   */
  public record RequestOutcome(
      String f, @Nullable Object argument, @Nullable Object result, Op.Type type) {}

  /**
   * An operation with its start and end time.
   *
   * @param extraFields unrecognized fields, which are copied to the invocation
   */
  record TimedOperation(
      int process,
      @Nullable Object key,
      RequestOutcome request,
      long start,
      long end,
      Map<String, Object> extraFields) {
    TimedOperation {
      String f = request.f();
      if (request.type() != Op.Type.INFO && end < start) {
        throw new IllegalArgumentException(
            "%s ends at %d, before it begins at %d".formatted(f, end, start));
      }
      if (start < TIME_MIN || Math.max(start, end) > NEVER_NANOS) {
        throw new IllegalArgumentException(
            "%s has the times %d and %d, which are out of range".formatted(f, start, end));
      }
      // Normalize now, so that an error is reported with its position in the file.
      key = JsonValueNormalizer.canonical(key);
      request =
          new RequestOutcome(
              f,
              JsonValueNormalizer.canonical(request.argument()),
              JsonValueNormalizer.canonical(request.result()),
              request.type());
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
  public void add(int client, @Nullable Object key, RequestOutcome request, long start, long end) {
    add(new TimedOperation(client, key, request, start, end, Map.of()));
  }

  /**
   * Makes renumbered operations keep their original process in an extra field. An operation is
   * renumbered if its client still has another operation open; see {@link RecordedProcess}.
   */
  public void keepOriginalProcesses() {
    keepsOriginalProcesses = true;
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
            new RequestOutcome(
                original.request().f(),
                original.request().argument(),
                /* result= */ null,
                Op.Type.INFO),
            original.start(),
            /* end= */ original.start(),
            original.extraFields()));
  }

  /**
   * Multiplies the times of all operations added so far.
   *
   * @throws ArithmeticException on overflow
   */
  void scaleTimes(long factor) {
    operations.replaceAll(operation ->
        new TimedOperation(
            operation.process(),
            operation.key(),
            operation.request(),
            Math.multiplyExact(operation.start(), factor),
            Math.multiplyExact(operation.end(), factor),
            operation.extraFields()));
  }

  /** Returns the history, with its events ordered by time. */
  public HistoryAssembler build() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      TimedOperation operation = operations.get(i);
      events.add(new Event(operation.start(), /* isCompletion= */ false, i));
      if (operation.request().type() != Op.Type.INFO) {
        events.add(new Event(operation.end(), /* isCompletion= */ true, i));
      }
    }
    events.sort(eventOrder());
    HistoryAssembler assembler = new HistoryAssembler();
    assembler.noteKeyField(operations.stream().anyMatch(operation -> operation.key() != null));
    long startTime = events.isEmpty() ? 0 : events.getFirst().time();
    int[] processes = assignProcesses(events);
    for (Event event : events) {
      TimedOperation operation = operations.get(event.operation());
      RequestOutcome request = operation.request();
      int process = processes[event.operation()];
      assembler.addInOrder(
          new Op(
              assembler.numbering().nextIndex(),
              event.time() - startTime,
              process,
              event.isCompletion() ? request.type() : Op.Type.INVOKE,
              request.f(),
              operation.key(),
              event.isCompletion() ? request.result() : request.argument(),
              event.isCompletion() ? Map.of() : extraFields(operation, process)));
    }
    return assembler;
  }

  private Map<String, Object> extraFields(TimedOperation operation, int process) {
    if (!keepsOriginalProcesses || process == operation.process()) {
      return operation.extraFields();
    }
    Map<String, Object> extraFields = new TreeMap<>(operation.extraFields());
    extraFields.put(RecordedProcess.FIELD, (long) operation.process());
    return extraFields;
  }

  /**
   * Orders events by time. At equal times, invocations come first and completions last, which makes
   * their operations concurrent. Between them come the events that must keep their client's order.
   */
  private Comparator<Event> eventOrder() {
    TimestampTies ties = TimestampTies.of(operations);
    ToIntFunction<Event> tieRank =
        event -> {
          if (ties.keepsOrder(operations.get(event.operation()), event.time())) {
            return CLIENT_ORDER_RANK;
          }
          return event.isCompletion() ? COMPLETION_RANK : INVOCATION_RANK;
        };
    return Comparator.comparingLong(Event::time)
        .thenComparingInt(tieRank)
        .thenComparing((one, other) ->
            tieRank.applyAsInt(one) == CLIENT_ORDER_RANK
                ? TimestampTies.BY_TIME.compare(
                    operations.get(one.operation()), operations.get(other.operation()))
                : 0)
        .thenComparingInt(Event::operation)
        .thenComparing(Event::isCompletion);
  }

  /**
   * The number of same-client operation pairs that lose their order because of equal timestamps.
   */
  int unorderedTieCount() {
    return TimestampTies.of(operations).unorderedPairs();
  }

  /**
   * Returns a process for each operation, so that no process has several operations open at once.
   */
  private int[] assignProcesses(List<Event> events) {
    int[] processes = new int[operations.size()];
    Set<Integer> busyProcesses = new HashSet<>();
    Map<Integer, Integer> lastProcessByClient = new HashMap<>();
    for (Event event : events) {
      int client = operations.get(event.operation()).process();
      if (event.isCompletion()) {
        busyProcesses.remove(processes[event.operation()]);
        continue;
      }
      // Prefer the client's own number, then the one that it used last, then any free one.
      int process =
          busyProcesses.contains(client)
              ? lastProcessByClient.getOrDefault(client, client)
              : client;
      while (busyProcesses.contains(process)) {
        process = HistoryAssembler.nextProcessNumber(process);
      }
      busyProcesses.add(process);
      lastProcessByClient.put(client, process);
      processes[event.operation()] = process;
    }
    return processes;
  }
}
