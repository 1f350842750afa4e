package minos.jepsen;

import clojure.lang.Keyword;
import clojure.lang.RT;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.Values;
import minos.model.CasRegister;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.Model;
import minos.model.MultiRegister;
import minos.model.Mutex;
import minos.model.NilReads;
import minos.model.Register;
import org.jspecify.annotations.Nullable;

/** The models of Knossos for which Minos has a model with faster algorithms. */
enum StandardModel {
  REGISTER("Register"),
  CAS_REGISTER("CASRegister"),
  MULTI_REGISTER("MultiRegister"),
  MUTEX("Mutex"),
  SET("Set"),
  FIFO_QUEUE("FIFOQueue");

  private static final Keyword READ = Keyword.intern("read");

  private final String className;

  StandardModel(String recordName) {
    className = "knossos.model." + recordName;
  }

  static Optional<StandardModel> of(Object model) {
    return Stream.of(values())
        .filter(it -> it.className.equals(model.getClass().getName()))
        .findFirst();
  }

  int encode(ClojureValueIds ids, Object invocation, @Nullable Object value) {
    if (this == SET && READ.equals(RT.get(invocation, OpMapConverter.F))) {
      return value instanceof Set<?> set ? ids.ofElements(set) : Values.NIL;
    }
    return this == MULTI_REGISTER ? ids.ofTransaction(value) : ids.of(value);
  }

  /** The built-in model, unless it would judge this history differently from the given one. */
  Optional<Model<?>> equivalent(Object model, ClojureValueIds ids, Columns history) {
    Object value = ids.convert(field(model, "value"));
    return switch (this) {
      case REGISTER -> Optional.of(new Register(value, NilReads.ANY));
      case CAS_REGISTER -> Optional.of(new CasRegister(value, NilReads.ANY));
      case MULTI_REGISTER -> {
        Map<String, @Nullable Object> initial = new HashMap<>();
        ((Map<?, ?>) model)
            .forEach(
                (key, first) -> initial.put(String.valueOf(ids.convert(key)), ids.convert(first)));
        yield hasCrashedCondition(history)
            ? Optional.empty()
            : Optional.of(new MultiRegister(initial, NilReads.ANY));
      }
      case MUTEX ->
          RT.booleanCast(field(model, "locked?")) ? Optional.empty() : Optional.of(new Mutex());
      case SET ->
          RT.count(field(model, "s")) == 0 && knowsAllElements(history)
              ? Optional.of(new GrowOnlySet())
              : Optional.empty();
      case FIFO_QUEUE ->
          RT.count(field(model, "pending")) == 0 && knowsAllElements(history)
              ? Optional.of(new FifoQueue())
              : Optional.empty();
    };
  }

  /**
   * In Knossos, a crashed transaction takes effect only where its reads find the values that it
   * names.
   */
  private static boolean hasCrashedCondition(Columns history) {
    return history
        .operations()
        .filter(op -> !history.isOk(op) && !history.isFailed(op))
        .anyMatch(op ->
            history.argumentValue(op) instanceof List<?> steps
                && steps.stream()
                    .anyMatch(step ->
                        step instanceof List<?> parts
                            && parts.indexOf("read") == 0
                            && parts.getLast() != null));
  }

  private static @Nullable Object field(Object model, String name) {
    return RT.get(model, Keyword.intern(name));
  }

  /**
   * To the collections of Knossos, nil is a value like any other, and a crashed dequeue can take
   * only the value that it names. To those of Minos, nil means none or any.
   */
  private static boolean knowsAllElements(Columns history) {
    return history
        .operations()
        .filter(op -> !history.isFailed(op))
        .allMatch(op -> {
          boolean hasValue = history.argument(op) != Values.NIL;
          return switch (history.nameOf(op)) {
            case "read" -> hasValue || !history.isOk(op);
            case "dequeue" -> hasValue && history.isOk(op);
            default -> hasValue;
          };
        });
  }
}
