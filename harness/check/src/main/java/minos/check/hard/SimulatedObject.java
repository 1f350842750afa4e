package minos.check.hard;

/**
 * Simulates an object on which each operation takes effect at one moment, so that its history is
 * linearizable unless {@link #falsify} changes a result.
 */
sealed interface SimulatedObject
    permits SimulatedRegister,
        SimulatedQueue,
        SimulatedSet,
        SimulatedCollection,
        SimulatedCounter,
        SimulatedAppendableText,
        SimulatedStackOrPriorityQueue,
        SimulatedLock,
        SimulatedMapEntry {

  /** Chooses the next operation. */
  void begin(OpenOperation attempt);

  /** Performs the operation, and sets its result. */
  void apply(OpenOperation attempt);

  /**
   * Ends the operation.
   *
   * @param event at which it returns
   */
  void end(OpenOperation attempt, long event);

  /**
   * Makes the history certainly invalid by changing the result of an operation that is about to
   * end; returns false if that is impossible.
   */
  boolean falsify(OpenOperation attempt);
}
