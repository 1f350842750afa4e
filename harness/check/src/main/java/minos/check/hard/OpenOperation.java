package minos.check.hard;

import org.jspecify.annotations.Nullable;

/** An operation of a simulated history that has begun but not ended. */
final class OpenOperation {
  final int worker;
  final int process;

  /** Whether its outcome will be unknown. */
  final boolean crashes;

  /** The index of the event at which the operation was invoked. */
  final long invokedAt;

  String f = "";
  @Nullable Object argument;
  @Nullable Object result;
  boolean failed;

  /** State saved at the invocation, used later to choose a provably wrong result. */
  long stateAtInvocation;

  OpenOperation(int worker, int process, boolean crashes, long invokedAt) {
    this.worker = worker;
    this.process = process;
    this.crashes = crashes;
    this.invokedAt = invokedAt;
  }
}
