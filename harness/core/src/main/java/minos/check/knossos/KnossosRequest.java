package minos.check.knossos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.history.Columns;
import minos.history.Events;
import minos.history.Operation;
import minos.history.convert.EdnText;
import minos.model.Call;
import minos.model.Models;
import minos.model.MultiRegister;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;

/**
 * Translates the operations on one object into a request to Knossos, as EDN. Failed operations and
 * reads of unknown outcome are left out, since they cannot change the verdict.
 *
 * <p>Knossos treats a read of nil as a wildcard. If nil means "absent" in this history, a sentinel
 * replaces it.
 */
final class KnossosRequest {
  private static final String NIL_SENTINEL = ":minos/nil";
  private static final String UNKNOWN_VALUE = "nil";

  private final Columns columns;
  private final KnossosModel modelSpec;
  private final Set<@Nullable Object> registerNames = new LinkedHashSet<>();
  private final StringBuilder history = new StringBuilder();

  /** Whether Knossos searches with Minos's model, because it has no equivalent of its own. */
  private final boolean usesMinosModel;

  private KnossosRequest(Columns columns, KnossosModel modelSpec, boolean usesMinosModel) {
    this.columns = columns;
    this.modelSpec = modelSpec;
    this.usesMinosModel = usesMinosModel;
  }

  /**
   * Builds the request for one object.
   *
   * @param events the object's events, in real-time order
   * @param timeLimitMillis time limit for the search
   * @return a one-line request for {@link KnossosMain}; empty if there is nothing to check
   * @throws UnsupportedByKnossosException if Knossos has no such model or operation
   */
  static Optional<String> buildLine(
      Columns columns, int[] events, KnossosModel modelSpec, long timeLimitMillis)
      throws UnsupportedByKnossosException {
    try {
      return new KnossosRequest(columns, modelSpec, /* usesMinosModel= */ false)
          .translate(events, timeLimitMillis);
    } catch (UnsupportedByKnossosException e) {
      if (Models.named(modelSpec.modelName()).isEmpty()) {
        throw e;
      }
      return new KnossosRequest(columns, modelSpec, /* usesMinosModel= */ true)
          .translate(events, timeLimitMillis);
    }
  }

  private Optional<String> translate(int[] events, long timeLimitMillis)
      throws UnsupportedByKnossosException {
    for (int event : events) {
      appendEvent(event);
    }
    String model = usesMinosModel ? minosModel() : ":model " + knossosModel();
    return history.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "{%s, :time-limit %d, :history [%s]}".formatted(model, timeLimitMillis, history));
  }

  private String minosModel() {
    return ":minos [%s %s %s]"
        .formatted(
            EdnText.value(modelSpec.modelName()),
            EdnText.value(modelSpec.initial()),
            modelSpec.nilReads());
  }

  private String knossosModel() throws UnsupportedByKnossosException {
    return switch (modelSpec.modelName()) {
      case "register" -> "[register " + toEdn(modelSpec.initial()) + "]";
      case "cas-register", "key-value" -> "[cas-register " + toEdn(modelSpec.initial()) + "]";
      case "mutex" -> "[mutex]";
      case "fifo-queue" -> "[fifo-queue]";
      case "grow-only-set" -> "[set]";
      case "multi-register" -> {
        List<String> initial = new ArrayList<>();
        for (Object name : registerNames) {
          Object initialValue = MultiRegister.atFirst(modelSpec.initial(), String.valueOf(name));
          initial.add(EdnText.value(name) + " " + toEdn(initialValue));
        }
        yield "[multi-register {" + String.join(", ", initial) + "}]";
      }
      default -> throw noSuchModel();
    };
  }

  private UnsupportedByKnossosException noSuchModel() {
    return new UnsupportedByKnossosException(
        "Knossos has no model like " + modelSpec.modelName() + ".");
  }

  private void appendEvent(int event) throws UnsupportedByKnossosException {
    int opIndex = Events.operationOf(event);
    Operation operation = columns.operation(opIndex);
    boolean isReadWithoutResult = isRead(operation) && !operation.isOk();
    if (columns.isFailed(opIndex) || isReadWithoutResult) {
      return;
    }
    boolean isInvocation = Events.isInvocation(event);
    String completionType = operation.isOk() ? "ok" : "info";
    String type = isInvocation ? "invoke" : completionType;
    KnossosOperation translated = translateOperation(operation, /* hasResult= */ type.equals("ok"));
    history.append(history.isEmpty() ? "" : " ");
    history.append(
        "{:process %d, :type :%s, :f :%s, :value %s}"
            .formatted(operation.process(), type, translated.f(), translated.value()));
  }

  private record KnossosOperation(String f, String value) {}

  private static boolean isRead(Operation operation) {
    return operation.f().equals("read") || operation.f().equals("get");
  }

  private KnossosOperation translateOperation(Operation operation, boolean hasResult)
      throws UnsupportedByKnossosException {
    Object argument = operation.argument();
    Call call =
        hasResult
            ? Call.of(operation)
            : new Call(operation.f(), argument, /* known= */ false, /* result= */ null);
    if (usesMinosModel) {
      List<@Nullable Object> knownValues =
          hasResult ? Arrays.asList(argument, call.result()) : Collections.singletonList(argument);
      return new KnossosOperation(operation.f(), EdnText.value(knownValues));
    }
    return switch (modelSpec.modelName()) {
      case "register", "cas-register", "key-value" -> registerOperation(call);
      case "mutex" -> new KnossosOperation(operation.f(), UNKNOWN_VALUE);
      case "grow-only-set" -> setOperation(call);
      case "fifo-queue" -> queueOperation(call, operation.isOk());
      case "multi-register" ->
          new KnossosOperation(
              "txn", translateTxn(hasResult ? call.result() : argument, hasResult));
      default -> throw noSuchModel();
    };
  }

  private KnossosOperation registerOperation(Call call) throws UnsupportedByKnossosException {
    return switch (call.f()) {
      case "read", "get" ->
          new KnossosOperation("read", call.known() ? toEdn(call.result()) : UNKNOWN_VALUE);
      case "write", "put" -> new KnossosOperation("write", toEdn(call.argument()));
      case "delete" -> new KnossosOperation("write", toEdn(null));
      case "cas" -> {
        if (!(call.argument() instanceof List<?> pair) || pair.size() != 2) {
          throw new UnsupportedByKnossosException(
              "A cas takes [old, new], not " + call.argument() + ".");
        }
        yield new KnossosOperation(
            "cas", "[" + toEdn(pair.get(0)) + " " + toEdn(pair.get(1)) + "]");
      }
      default ->
          throw new UnsupportedByKnossosException(
              "Knossos' registers do not support " + call.f() + ".");
    };
  }

  private static KnossosOperation setOperation(Call call) throws UnsupportedByKnossosException {
    if (call.f().equals("add")) {
      return new KnossosOperation("add", EdnText.value(call.argument()));
    }
    boolean hasNonListResult = call.known() && !(call.result() instanceof List);
    if (!call.f().equals("read") || hasNonListResult) {
      throw new UnsupportedByKnossosException(
          "Knossos' set supports only add, and read of the whole set.");
    }
    return new KnossosOperation(
        "read", call.result() instanceof List<?> list ? toEdnSet(list) : UNKNOWN_VALUE);
  }

  private static String toEdnSet(List<?> elements) {
    String list = EdnText.value(elements.stream().distinct().toList());
    String withoutBrackets = list.substring(1, list.length() - 1);
    return "#{" + withoutBrackets + "}";
  }

  private static KnossosOperation queueOperation(Call call, boolean isOk)
      throws UnsupportedByKnossosException {
    if (call.f().equals("enqueue")) {
      return new KnossosOperation("enqueue", EdnText.value(call.argument()));
    }
    if (!call.f().equals("dequeue")) {
      throw new UnsupportedByKnossosException("Knossos' queue has no " + call.f() + ".");
    }
    if (!isOk) {
      throw new UnsupportedByKnossosException(
          "Knossos' queue does not support a dequeue of unknown outcome.");
    }
    if (call.known() && call.result() == null) {
      throw new UnsupportedByKnossosException(
          "Knossos' queue does not support a dequeue that finds it empty.");
    }
    return new KnossosOperation("dequeue", EdnText.value(call.result()));
  }

  private String translateTxn(@Nullable Object value, boolean hasResult)
      throws UnsupportedByKnossosException {
    List<String> steps = new ArrayList<>();
    // A value that is not a list becomes one malformed step, which the loop rejects.
    List<?> givenSteps = value instanceof List<?> list ? list : List.of(String.valueOf(value));
    for (Object step : givenSteps) {
      if (!(step instanceof List<?> parts) || parts.size() != 3) {
        throw new UnsupportedByKnossosException(
            "A txn has [read, name, value] and [write, name, value], not " + step + ".");
      }
      Object name = parts.get(1);
      registerNames.add(name);
      boolean isReadStep = "read".equals(parts.getFirst()) || "r".equals(parts.getFirst());
      String ednValue = isReadStep && !hasResult ? UNKNOWN_VALUE : toEdn(parts.get(2));
      steps.add(
          "[%s %s %s]".formatted(isReadStep ? ":read" : ":write", EdnText.value(name), ednValue));
    }
    return "[" + String.join(" ", steps) + "]";
  }

  private String toEdn(@Nullable Object value) {
    return value == null && modelSpec.nilReads() == NilReads.ABSENT
        ? NIL_SENTINEL
        : EdnText.value(value);
  }

  /** Knossos does not support a model or an operation; the message says which. */
  static final class UnsupportedByKnossosException extends Exception {
    UnsupportedByKnossosException(String why) {
      super(why);
    }
  }
}
