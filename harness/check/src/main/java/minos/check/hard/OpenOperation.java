package minos.check.hard;

import org.jspecify.annotations.Nullable;

/** An operation of a simulated history that has begun but not ended. */
final class OpenOperation {
  final int worker;
  final int process;
  final boolean crashes;

  /** The index of the event at which the operation was invoked. */
  final long invoked;

  String f = "";
  @Nullable Object argument;
  @Nullable Object result;
  boolean failed;

  /**
   * Data that the simulated object stores at the invocation, to choose a result later that is
   * certainly wrong.
   */
  long knownAtInvocation;

  OpenOperation(int worker, int process, boolean crashes, long invoked) {
    this.worker = worker;
    this.process = process;
    this.crashes = crashes;
    this.invoked = invoked;
  }
}
