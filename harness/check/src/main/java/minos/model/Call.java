package minos.model;

import minos.history.JavaValue;
import minos.history.Op;
import minos.history.Operation;
import minos.history.RecordedProcess;
import org.jspecify.annotations.Nullable;

/**
 * An operation as a model sees it.
 *
 * @param f the name, such as {@code read}
 * @param argument the invocation's value
 * @param known true if the call succeeded, false if its outcome is unknown
 * @param result the completion's value; null and meaningless if the outcome is unknown
 */
public record Call(String f, @Nullable Object argument, boolean known, @Nullable Object result) {

  public Call {
    argument = JavaValue.unwrap(argument);
    result = JavaValue.unwrap(result);
  }

  /** Converts an operation of a history to a call. */
  public static Call of(Operation operation) {
    return operation.isOk()
        ? new Call(operation.f(), operation.argument(), /* known= */ true, operation.result())
        : new Call(operation.f(), operation.argument(), /* known= */ false, null);
  }

  /** Converts an operation to the call that this model expects. */
  public static Call forModel(Model<?> model, Operation operation) {
    return MismatchCalls.isCall(model, operation)
        ? MismatchCalls.call(operation.argument())
        : of(operation).forModel(model, operation.invocation());
  }

  /**
   * Adds the invoking process to the argument, if the model {@linkplain Model#needsProcess needs}
   * it.
   */
  public Call forModel(Model<?> model, Op invocation) {
    return model.needsProcess()
        ? new Call(f, new ByProcess(RecordedProcess.of(invocation), argument), known, result)
        : this;
  }

  /** The argument of a call, with the process that made it. */
  public record ByProcess(int process, @Nullable Object argument) {}
}
