package minos.check.hard;

import java.util.SplittableRandom;

/**
 * Simulates an object on which each operation takes effect at one moment, so that its history is
 * linearizable unless {@link #falsify} changes a result.
 */
abstract class SimulatedObject {
  final HistoryShape shape;
  final SplittableRandom random;
  private long lastValue;

  SimulatedObject(HistoryShape shape, SplittableRandom random) {
    this.shape = shape;
    this.random = random;
  }

  /** The next value to write: a new one, unless the shape has only a few. */
  final long nextValue() {
    return shape.values() == 0 ? ++lastValue : random.nextInt(shape.values());
  }

  /** Chooses the next operation. */
  abstract void begin(OpenOperation attempt);

  /** Performs the operation, and sets its result. */
  abstract void apply(OpenOperation attempt);

  /**
   * Ends the operation.
   *
   * @param event the index of its completion
   */
  abstract void end(OpenOperation attempt, long event);

  /**
   * Makes the history certainly invalid by changing the result of an operation that is about to
   * end; returns false if that is impossible.
   */
  abstract boolean falsify(OpenOperation attempt);
}
