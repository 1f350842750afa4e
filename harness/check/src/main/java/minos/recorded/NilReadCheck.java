package minos.recorded;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Values;
import minos.model.Models;

/**
 * The two readings of a read that returned nil from a counter, a set or a list: it found the object
 * empty, or its result was not recorded. The models themselves take the second.
 */
public final class NilReadCheck {
  public static final String QUESTION = "A read returned nil, which may mean empty or not recorded";
  public static final List<String> OPTIONS = List.of("--nil-reads null", "--nil-reads any");

  private NilReadCheck() {}

  /** What a read of an untouched object returns; empty if the model gives nil a meaning itself. */
  public static Optional<Object> emptyValue(AssumedModel assumed) {
    return switch (assumed.name()) {
      case "counter", "add-returns-count" ->
          Optional.of(Objects.requireNonNullElse(assumed.initial(), 0L));
      case "grow-only-set", "set", "list-append" -> Optional.of(List.of());
      default -> Optional.empty();
    };
  }

  public static boolean isNilRead(Op op) {
    return op.type() == Op.Type.OK && op.value() == null && op.f().equals("read");
  }

  /** The history in which each nil read found its object empty; absent if that changes nothing. */
  static Optional<Columns> withEmptyReads(Columns columns, ChosenChecker choice) {
    // The name of a check, such as counter, may also be that of a model.
    Optional<Object> empty =
        choice.objectModel().filter(Models::isBuiltIn).flatMap(model -> emptyValue(choice.model()));
    if (empty.isEmpty()
        || columns
            .operations()
            .noneMatch(it ->
                columns.isOk(it)
                    && columns.result(it) == Values.NIL
                    && columns.nameOf(it).equals("read"))) {
      return Optional.empty();
    }
    ColumnsBuilder builder = new ColumnsBuilder();
    columns.forEachOp(op -> builder.addOrThrow(isNilRead(op) ? op.withValue(empty.get()) : op));
    return Optional.of(builder.columns());
  }
}
