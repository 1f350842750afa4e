package minos.model;

import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * An operation in the form in which a model checks it.
 *
 * @param f its name, such as {@code read}
 * @param argument the value of its invocation
 * @param known whether it succeeded; otherwise its outcome is unknown, and {@code result} means
 *     nothing
 * @param result the value of its completion; null if the outcome is unknown
 */
public record Call(String f, @Nullable Object argument, boolean known, @Nullable Object result) {

  /** Converts an operation of a history to a call. */
  public static Call of(Operation operation) {
    return operation.isOk()
        ? new Call(operation.f(), operation.invocation().value(), true, operation.result())
        : new Call(operation.f(), operation.invocation().value(), false, null);
  }
}
