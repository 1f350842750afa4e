package minos.history.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.Op;
import minos.history.Operation;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.order.TimeOrder;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.TimeFields;

/** Puts the events of a file in the order of its lines, of their times, or only of each process. */
final class EventOrder {
  static final String NO_INVOCATIONS_NOTE =
      "the file has no invocations: each operation begins when its process's previous one ends";

  private final List<Op> nemesisOps = new ArrayList<>();

  /** The latest time of each process, since its own events keep the order of the lines. */
  private final Map<Integer, Long> timeByProcess = new HashMap<>();

  private final String order;

  private EventOrder(String order) {
    this.order = order;
  }

  /** Returns the history in the order that the user chose, or else in that of the lines. */
  static HistoryAssembler apply(
      HistoryAssembler recorded,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes) {
    Optional<String> chosen = names.reading(ReadingOption.ORDER);
    List<Op> completions = recorded.earlyCompletions();
    if (chosen.isEmpty()) {
      reportAmbiguity(recorded, completions, timeEntries(recorded, names), problems);
    } else if (chosen.get().equals("time")) {
      report(problems, "No field is named time", timeEntries(recorded, names), "time=none");
    }
    String order = chosen.orElse("lines");
    if (completions.isEmpty()
        && (order.equals("lines") || !recorded.builder().columns().hasRealTime())) {
      return recorded;
    }
    if (!completions.isEmpty()) {
      notes.add(NO_INVOCATIONS_NOTE);
    }
    HistoryAssembler ordered = new EventOrder(order).reorder(recorded, completions);
    ordered.noteKeyField(recorded.hasKeyField());
    ordered.noteTimeUnit(recorded.timeUnit());
    return ordered;
  }

  private static void reportAmbiguity(
      HistoryAssembler recorded,
      List<Op> completions,
      List<String> timeEntries,
      InvalidInputHandler problems) {
    String lines = ReadingOption.ORDER.with("lines");
    String time = ReadingOption.ORDER.with("time");
    String process = ReadingOption.ORDER.with("process");
    if (completions.isEmpty()) {
      if (recorded.numbering().hasTimeGoneBack()) {
        problems.reportAmbiguity(
            "The times are not in the order of the lines", List.of(lines, time));
      }
      report(
          problems,
          "A field may be the time, and is not in the order of the lines",
          timeEntries,
          lines);
    } else if (completions.stream()
        .anyMatch(op -> op.process() != completions.getFirst().process())) {
      boolean hasTimeGoneBack =
          IntStream.range(1, completions.size())
              .anyMatch(at -> completions.get(at).time() < completions.get(at - 1).time());
      List<String> others = new ArrayList<>(hasTimeGoneBack ? List.of(time) : timeEntries);
      others.add(process);
      report(
          problems,
          "The file has no invocations, so its lines may be in order only within each process",
          others,
          lines);
    }
  }

  private static void report(
      InvalidInputHandler problems, String question, List<String> others, String taken) {
    if (!others.isEmpty()) {
      problems.reportAmbiguity(question, Stream.concat(Stream.of(taken), others.stream()).toList());
    }
  }

  /** For events without times, the entries that order them by a field that may be the time. */
  private static List<String> timeEntries(HistoryAssembler recorded, FieldNames names) {
    if (recorded.numbering().hasTimes() || names.customNames().containsKey("time")) {
      return List.of();
    }
    TimeFields fields = new TimeFields();
    recorded.earlyCompletions().forEach(fields::add);
    Columns columns = recorded.builder().columns();
    for (int event = 0; event < columns.events(); event++) {
      int operation = columns.operationAt(event);
      boolean isInfo =
          !columns.isInvocationAt(event)
              && !columns.isOk(operation)
              && !columns.isFailed(operation);
      if (!isInfo && !fields.add(columns.process(operation), columns.furtherFields(event))) {
        break;
      }
    }
    return fields.outOfOrder().stream().map(ReadingOption::orderBy).toList();
  }

  private HistoryAssembler reorder(HistoryAssembler recorded, List<Op> completions) {
    List<Op> events = new ArrayList<>();
    recorded
        .builder()
        .columns()
        .forEachOp(op -> events.add(op.withTime(recorded.numbering().recordedTime(op))));
    // The first operation of a process may have begun before all others.
    long beginning =
        order.equals("time") ? completions.stream().mapToLong(Op::time).min().orElse(0) - 1 : 0;
    List<Operation> operations = new ArrayList<>();
    Map<Integer, Integer> openByProcess = new HashMap<>();
    events.addAll(completions);
    for (int line = 0; line < events.size(); line++) {
      long previousTime = timeByProcess.getOrDefault(events.get(line).process(), beginning);
      Op op = withNewTime(events.get(line), line);
      if (op.isByNemesis()) {
        nemesisOps.add(op);
      } else if (op.type() == Op.Type.INVOKE) {
        openByProcess.put(op.process(), operations.size());
        operations.add(new Operation(op, Optional.empty()));
      } else if (openByProcess.containsKey(op.process())) {
        int open = Objects.requireNonNull(openByProcess.remove(op.process()));
        operations.set(open, new Operation(operations.get(open).invocation(), Optional.of(op)));
      } else {
        Op invocation =
            new Op(
                0,
                previousTime,
                op.process(),
                Op.Type.INVOKE,
                op.f(),
                op.key(),
                op.value(),
                op.extra());
        operations.add(new Operation(invocation, Optional.of(op)));
      }
    }
    return TimeOrder.assemble(operations, nemesisOps);
  }

  private Op withNewTime(Op op, int line) {
    long time =
        switch (order) {
          case "lines" -> line + 1L;
          case "time" -> op.time();
          default -> 0;
        };
    return op.withTime(timeByProcess.merge(op.process(), time, Math::max));
  }
}
