package minos.check.refute;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.history.JavaValue;
import minos.history.Operation;
import minos.model.CellModel;
import minos.model.DerivedModel;
import minos.model.Elements;
import minos.model.Model;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;

/**
 * Finds, in one pass, a call that read a value that nobody wrote, or one that had certainly been
 * replaced. A search could prove that only by trying every use of the calls of unknown outcome.
 * Finding nothing proves nothing.
 *
 * <p>A <em>source</em> of a value is a call that may write it, or the initial state. A rank is the
 * position of an event in the object's history.
 */
public final class ValueSourceCheck {
  private static final int NO_CALL = -1;

  /** Keeps the pass linear if many writes overlap a read. */
  private static final int EXAMINED_WRITES_MAX = 256;

  private final Calls calls;
  private final CellModel model;

  /** How many changes a read may be behind. */
  private final int staleness;

  private final Map<Object, Cell> cells = new HashMap<>();
  private final Set<Integer> suffixLengths = new TreeSet<>();

  /** A value of a cell, and its sources that have begun so far. */
  private static final class Value {
    private final @Nullable Object content;
    private int sourceCount;

    /** The source that returns last. */
    private int lastSource = NO_CALL;

    private int firstReader = NO_CALL;

    Value(@Nullable Object content) {
      this.content = content;
    }
  }

  private record Write(int call, Value value) {}

  /** A cell with its completed writes, in order of return. */
  private record Cell(Object name, Map<@Nullable Object, Value> values, List<Write> writes) {
    Value value(@Nullable Object content) {
      return values.computeIfAbsent(content, Value::new);
    }
  }

  private record Use(Cell cell, @Nullable Value found, @Nullable Value left) {}

  private ValueSourceCheck(Calls calls, CellModel model, int staleness) {
    this.calls = calls;
    this.model = model;
    this.staleness = staleness;
  }

  /** The first such read; empty if there is none, or if the model has no cells. */
  public static Optional<Counterexample> find(Model<?> model, Calls calls) {
    Model<?> base = model instanceof DerivedModel<?> derived ? derived.baseModel() : model;
    int staleness = model instanceof DerivedModel<?> derived ? derived.maxChangesBehind() : 0;
    return base instanceof CellModel cellModel
        ? new ValueSourceCheck(calls, cellModel, staleness).find(base)
        : Optional.empty();
  }

  private Optional<Counterexample> find(Model<?> base) {
    Use[][] usesByKind = new Use[calls.kindCount()][];
    for (int event : calls.events()) {
      int call = Calls.callOf(event);
      int kind = calls.kind()[call];
      if (usesByKind[kind] == null) {
        usesByKind[kind] = uses(base, call);
      }
      for (Use use : usesByKind[kind]) {
        if (Calls.isReturn(event) && use.found != null) {
          Optional<Counterexample> violation = checkRead(call, use.cell, use.found);
          if (violation.isPresent()) {
            return violation;
          }
        }
        if (use.left != null && !Calls.isReturn(event)) {
          use.left.sourceCount++;
          use.left.lastSource = lastToReturn(use.left.lastSource, call);
        } else if (use.left != null && !(use.left.content instanceof CellModel.Appended)) {
          use.cell.writes.add(new Write(call, use.left));
        }
      }
    }
    return Optional.empty();
  }

  private Use[] uses(Model<?> base, int call) {
    List<Use> uses = new ArrayList<>();
    model
        .cellAccesses(CallsByObject.toModelCall(base, calls.columns(), calls.op()[call]))
        .forEach((name, access) -> {
          Cell cell = cells.computeIfAbsent(name, this::newCell);
          if (access.left() instanceof CellModel.Appended appended) {
            suffixLengths.add(appended.suffix().length());
          }
          Value found = access.finds() ? cell.value(access.found()) : null;
          uses.add(new Use(cell, found, access.leaves() ? cell.value(access.left()) : null));
        });
    return uses.toArray(new Use[0]);
  }

  private Cell newCell(Object name) {
    Cell cell = new Cell(name, new HashMap<>(), new ArrayList<>());
    cell.value(model.initialValueOf(name)).sourceCount = 1;
    return cell;
  }

  private Optional<Counterexample> checkRead(int reader, Cell cell, Value value) {
    int sourceCount = value.sourceCount;
    int lastSource = value.lastSource;
    if (value.content instanceof String text) {
      for (int length : suffixLengths) {
        String suffix = text.substring(Math.max(0, text.length() - length));
        Value appends = cell.values.get(new CellModel.Appended(suffix));
        if (appends != null) {
          sourceCount += appends.sourceCount;
          lastSource = lastToReturn(lastSource, appends.lastSource);
        }
      }
    }
    if (sourceCount == 0) {
      return Optional.of(unwritten(reader, cell, value));
    }
    if (value.firstReader == NO_CALL) {
      value.firstReader = reader;
    }
    // A read shows that the only source has taken effect, even if its outcome is unknown.
    boolean isShownByRead = sourceCount == 1 && returned(value.firstReader) < returned(lastSource);
    int placer = isShownByRead ? value.firstReader : lastSource;
    List<Integer> replacements = replacements(cell, returned(placer), calls.invoked()[reader]);
    return replacements.size() > staleness
        ? Optional.of(stale(reader, cell, value, placer, replacements))
        : Optional.empty();
  }

  /** Writes of different values between two ranks; at most as many as prove a violation. */
  private List<Integer> replacements(Cell cell, int after, int before) {
    Map<Value, Integer> writerByValue = new LinkedHashMap<>();
    int oldest = Math.max(0, cell.writes.size() - EXAMINED_WRITES_MAX);
    for (int at = cell.writes.size() - 1; at >= oldest; at--) {
      Write write = cell.writes.get(at);
      if (returned(write.call) < after || writerByValue.size() > staleness) {
        break;
      }
      if (calls.invoked()[write.call] > after && returned(write.call) < before) {
        writerByValue.putIfAbsent(write.value, write.call);
      }
    }
    return writerByValue.isEmpty() ? List.of() : writerByValue.values().stream().sorted().toList();
  }

  /** The rank of the call's return; the initial state is there before all events. */
  private int returned(int call) {
    return call == NO_CALL ? -1 : calls.returned()[call];
  }

  private int lastToReturn(int one, int other) {
    return returned(one) >= returned(other) ? one : other;
  }

  private Counterexample unwritten(int reader, Cell cell, Value value) {
    Operation read = calls.operation(reader);
    Reason why =
        Reason.format(
            "%s, which no operation, not even one of unknown outcome, had written by then.",
            finding(reader, cell, value));
    Certificate certificate =
        new Certificate.InProse("a value out of nowhere", List.of(read), why, /* isTitled= */ true);
    if (staleness == 0 && model instanceof Elements) {
      certificate = new Certificate.UnwrittenValue(read, cell.name, /* writes= */ List.of());
    } else if (staleness == 0 && model instanceof OneValue && suffixLengths.isEmpty()) {
      certificate = new Certificate.UnwrittenValue(read, value.content, /* writes= */ List.of());
    }
    return new Counterexample(read, /* possible= */ List.of(), certificate);
  }

  private Counterexample stale(
      int reader, Cell cell, Value value, int placer, List<Integer> replacements) {
    Reason why =
        Reason.format(
            "%s, but %s had replaced it, and nothing can have written it after %s.",
            finding(reader, cell, value),
            Reason.join(", ", replacements.stream().map(this::name).toList()),
            placer == NO_CALL ? "the beginning" : name(placer));
    List<Operation> operations =
        Stream.concat(replacements.stream(), Stream.of(placer, reader))
            .filter(call -> call != NO_CALL)
            .sorted()
            .map(calls::operation)
            .toList();
    return new Counterexample(
        calls.operation(reader),
        /* possible= */ List.of(),
        new Certificate.InProse("stale read", operations, why, /* isTitled= */ true));
  }

  private Reason finding(int reader, Cell cell, Value value) {
    return Reason.format(
        "%s found %s%s",
        name(reader),
        Objects.toString(value.content, "nil"),
        CellModel.ONLY_CELL.equals(cell.name) ? "" : " for " + JavaValue.describe(cell.name));
  }

  private Reason name(int call) {
    return Reason.ofOperation(calls.operation(call), calls.f(call), /* remark= */ "");
  }
}
