package minos.history.convert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import minos.history.Columns;
import minos.history.EmptyInitialValueDetector;
import minos.history.Events;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Writes a folder with one file per object, since {@code knossos.cli} checks one object per file.
 */
public final class KnossosFolderWriter {
  private static final int NAME_CHARS_MAX = 80;

  private KnossosFolderWriter() {}

  /**
   * Writes {@code KEY.edn} for each key, or {@code history.edn} if there are no keys.
   *
   * @return a note for each kind of lost information
   * @throws NotRepresentableException if {@code knossos.cli} has no model for the operations
   */
  public static List<String> write(Columns columns, Path folder)
      throws IOException, NotRepresentableException {
    ConversionLosses losses = new ConversionLosses();
    boolean startsAsEmptyString =
        columns.operationNames().contains("get")
            && EmptyInitialValueDetector.isInitialValueEmptyString(columns);
    int unusedProcess = 1 + columns.operations().map(columns::process).max().orElse(0);
    Columns.ByKey byKey = columns.byKey();
    Set<String> usedNames = new HashSet<>();
    for (int object = 0; object < columns.keys(); object++) {
      int[] events = byKey.eventsOf(object);
      String name = fileName(columns.keyAt(object));
      while (usedNames.contains(name.toLowerCase(Locale.ROOT))) {
        name = name + "-" + object;
      }
      usedNames.add(name.toLowerCase(Locale.ROOT));
      Files.write(
          folder.resolve(name + ".edn"),
          new KnossosObjectWriter(columns, events, startsAsEmptyString)
              .lines(unusedProcess, losses));
    }
    return losses.notes("a history for Knossos");
  }

  private static String fileName(@Nullable Object key) {
    String name = key == null ? "history" : String.valueOf(key);
    // Replaces a leading dot, and everything except letters, digits, '.', '_' and '-'.
    String safeName = name.replaceAll("[^\\p{L}\\p{N}._-]|^\\.", "_");
    return safeName.isEmpty()
        ? "_"
        : safeName.substring(0, Math.min(safeName.length(), NAME_CHARS_MAX));
  }

  /**
   * Writes the operations on one object for {@code knossos.cli} and its models register,
   * cas-register and mutex.
   *
   * <p>In Knossos, a read of nil matches any value. So if a read really returned nil, this writer
   * encodes nil as {@code :nil}, and prepends a write of {@code :nil}.
   */
  private static final class KnossosObjectWriter {
    private static final String NIL_KEYWORD = ":nil";
    private static final String NO_VALUE = "nil";

    private final Columns columns;
    private final int[] events;

    /** The initial value as EDN; empty if no initial write is needed. */
    private final String initialValueEdn;

    /**
     * Creates a writer for one object.
     *
     * @param events the object's events, as in {@link Columns.ByKey}
     * @param startsAsEmptyString whether the initial value is the empty string
     */
    KnossosObjectWriter(Columns columns, int[] events, boolean startsAsEmptyString) {
      this.columns = columns;
      this.events = events;
      if (startsAsEmptyString) {
        this.initialValueEdn = EdnText.value("");
      } else {
        this.initialValueEdn = hasNilRead() ? NIL_KEYWORD : "";
      }
    }

    private boolean hasNilRead() {
      return Arrays.stream(events)
          .map(Events::operationOf)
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
    List<String> lines(int unusedProcess, ConversionLosses losses)
        throws NotRepresentableException {
      List<String> lines = new ArrayList<>();
      if (!initialValueEdn.isEmpty()) {
        long startTime = columns.time(columns.invoked(Events.operationOf(events[0])));
        lines.add(line(startTime, unusedProcess, "invoke", "write", initialValueEdn));
        lines.add(line(startTime, unusedProcess, "ok", "write", initialValueEdn));
      }
      for (int event : events) {
        Operation operation = columns.operation(Events.operationOf(event));
        if (operation.isFailed() || (isRead(operation.f()) && !operation.isOk())) {
          boolean hasRead =
              operation.completion().filter(it -> it.extra().containsKey(Op.MISMATCH)).isPresent();
          losses.add(
              hasRead
                  ? "omits that a refused cas found another value, so Knossos may miss a violation"
                  : "omits failed operations and reads of unknown outcome");
        } else {
          boolean isInvocation = Events.isInvocation(event);
          lines.add(line(operation, isInvocation));
        }
      }
      return lines;
    }

    private String line(Operation operation, boolean isInvocation)
        throws NotRepresentableException {
      Op invocation = operation.invocation();
      Op op = isInvocation ? invocation : operation.completion().orElseThrow();
      String completionType = operation.isOk() ? "ok" : "info";
      String type = isInvocation ? "invoke" : completionType;
      Object argument = invocation.value();
      return switch (op.f()) {
        case "read", "get" ->
            line(
                op.time(), op.process(), type, "read", isInvocation ? NO_VALUE : toEdn(op.value()));
        case "write", "put" -> {
          if (!isInvocation && returnsVersion(argument, op.value())) {
            throw new NotRepresentableException(op, "knossos.cli has no registers with versions");
          }
          yield line(op.time(), op.process(), type, "write", toEdn(argument));
        }
        case "delete" -> line(op.time(), op.process(), type, "write", toEdn(null));
        case "cas" -> {
          if (!(argument instanceof List<?> pair) || pair.size() != 2) {
            throw new NotRepresentableException(
                op, "knossos.cli needs a cas of [old new], not " + argument);
          }
          String values = "[" + toEdn(pair.getFirst()) + " " + toEdn(pair.getLast()) + "]";
          yield line(op.time(), op.process(), type, "cas", values);
        }
        case "acquire", "release" -> line(op.time(), op.process(), type, op.f(), NO_VALUE);
        default ->
            throw new NotRepresentableException(
                op, "knossos.cli supports read, write, cas, acquire and release, not " + op.f());
      };
    }

    private static String line(long time, int process, String type, String f, String value) {
      return "{:time %d, :process %d, :type :%s, :f :%s, :value %s}"
          .formatted(time, process, type, f, value);
    }

    private String toEdn(@Nullable Object value) {
      boolean encodesNilAsKeyword = initialValueEdn.equals(NIL_KEYWORD);
      return value == null && encodesNilAsKeyword ? NIL_KEYWORD : EdnText.value(value);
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
}
