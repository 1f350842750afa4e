package minos.history;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a client: its invocation and its completion.
 *
 * @param completion ok, fail or info; empty if the history has none
 */
public record Operation(Op invocation, Optional<Op> completion) {

  public int process() {
    return invocation.process();
  }

  public String f() {
    return invocation.f();
  }

  public @Nullable Object key() {
    return invocation.key();
  }

  /** The value of the invocation. */
  public @Nullable Object argument() {
    return invocation.value();
  }

  /** The value of the completion; null without one. */
  public @Nullable Object result() {
    return completion.map(Op::value).orElse(null);
  }

  /** Whether the operation certainly happened. */
  public boolean isOk() {
    return completedAs(Op.Type.OK);
  }

  /** Whether the operation certainly did not happen and never will. */
  public boolean isFailed() {
    return completedAs(Op.Type.FAIL);
  }

  /** Whether the outcome is unknown: the operation ended with info, or has no completion. */
  public boolean isUnknown() {
    return !isOk() && !isFailed();
  }

  private boolean completedAs(Op.Type type) {
    return completion.isPresent() && completion.get().type() == type;
  }
}
