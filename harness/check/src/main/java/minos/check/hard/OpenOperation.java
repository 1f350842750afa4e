package minos.check.hard;

import org.jspecify.annotations.Nullable;

/** An operation of a simulated history that has begun but not ended. */
final class OpenOperation {
  /** The simulated client; as in Jepsen, it gets a new process number after a crash. */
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

  /** A number that the object saves at the invocation, mainly to choose a provably wrong result. */
  long savedAtInvocation;

  OpenOperation(int worker, int process, boolean crashes, long invokedAt) {
    this.worker = worker;
    this.process = process;
    this.crashes = crashes;
    this.invokedAt = invokedAt;
  }
}
