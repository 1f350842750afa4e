package minos.history.convert;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minos.history.Columns;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Writes the operations on one object in the form that {@code knossos.cli} accepts, for its models
 * register, cas-register and mutex.
 *
 * <p>In Knossos, a read of nil matches any value. If a read really returned nil, the keyword {@code
 * :nil} represents that value, and an added first write stores it.
 */
final class KnossosObjectWriter {
  private static final String NIL = ":nil";
  private static final String ANYTHING = "nil";

  private final Columns columns;
  private final int[] events;

  /** The value before the first write, as EDN; empty if Knossos begins with the same value. */
  private final String initial;

  /**
   * Creates a writer for one object.
   *
   * @param events the object's events, as in {@link Columns.ByKey}
   * @param beginsEmpty whether the initial value is the empty string
   */
  KnossosObjectWriter(Columns columns, int[] events, boolean beginsEmpty) {
    this.columns = columns;
    this.events = events;
    this.initial = beginsEmpty ? EdnText.value("") : hasNilRead() ? NIL : "";
  }

  private boolean hasNilRead() {
    return Arrays.stream(events)
        .map(event -> event >> 1)
        .mapToObj(columns::operation)
        .anyMatch(operation ->
            isRead(operation.f())
                && operation.isOk()
                && operation.completion().orElseThrow().value() == null);
  }

  /**
   * Formats the events as lines of EDN.
   *
   * @param unusedProcess the process for an added write of the initial value
   */
  List<String> lines(int unusedProcess, ConversionLosses losses) throws NotRepresentableException {
    List<String> lines = new ArrayList<>();
    if (!initial.isEmpty()) {
      long startTime = columns.time(columns.invoked(events[0] >> 1));
      lines.add(line(startTime, unusedProcess, "invoke", "write", initial));
      lines.add(line(startTime, unusedProcess, "ok", "write", initial));
    }
    for (int event : events) {
      Operation operation = columns.operation(event >> 1);
      if (operation.isFailed() || (isRead(operation.f()) && !operation.isOk())) {
        losses.add("has no failed operations and no reads of unknown outcome");
      } else {
        lines.add(line(operation, (event & 1) == 0));
      }
    }
    return lines;
  }

  private String line(Operation operation, boolean isInvocation) throws NotRepresentableException {
    Op invocation = operation.invocation();
    Op op = isInvocation ? invocation : operation.completion().orElseThrow();
    String type = isInvocation ? "invoke" : operation.isOk() ? "ok" : "info";
    Object argument = invocation.value();
    return switch (op.f()) {
      case "read", "get" ->
          line(op.time(), op.process(), type, "read", isInvocation ? ANYTHING : value(op.value()));
      case "write", "put" -> {
        if (!isInvocation && returnsVersion(argument, op.value())) {
          throw new NotRepresentableException(op, "knossos.cli has no registers with versions");
        }
        yield line(op.time(), op.process(), type, "write", value(argument));
      }
      case "delete" -> line(op.time(), op.process(), type, "write", value(null));
      case "cas" -> {
        if (!(argument instanceof List<?> pair) || pair.size() != 2) {
          throw new NotRepresentableException(
              op, "knossos.cli needs a cas of [old new], not " + argument);
        }
        String values = "[" + value(pair.getFirst()) + " " + value(pair.getLast()) + "]";
        yield line(op.time(), op.process(), type, "cas", values);
      }
      case "acquire", "release" -> line(op.time(), op.process(), type, op.f(), ANYTHING);
      default ->
          throw new NotRepresentableException(
              op, "knossos.cli supports read, write, cas, acquire and release, not " + op.f());
    };
  }

  private static String line(long time, int process, String type, String f, String value) {
    return "{:time %d, :process %d, :type :%s, :f :%s, :value %s}"
        .formatted(time, process, type, f, value);
  }

  private String value(@Nullable Object value) {
    return value == null && initial.equals(NIL) ? NIL : EdnText.value(value);
  }

  /**
   * Whether a write of {@code [nil, value]} returned {@code [version, value]}, as in histories of
   * etcd.
   */
  private static boolean returnsVersion(@Nullable Object argument, @Nullable Object result) {
    return argument instanceof List<?> argumentPair
        && result instanceof List<?> resultPair
        && argumentPair.size() == 2
        && resultPair.size() == 2
        && argumentPair.getFirst() == null
        && resultPair.getFirst() != null;
  }

  private static boolean isRead(String f) {
    return f.equals("read") || f.equals("get");
  }
}
