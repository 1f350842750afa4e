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

  /** The next value to write: unique, unless the shape limits the distinct values. */
  final long nextValue() {
    return shape.distinctValues() == 0 ? ++lastValue : random.nextInt(shape.distinctValues());
  }

  /** Chooses the operation's name and argument. */
  abstract void begin(OpenOperation op);

  /** Performs the operation, and sets its result. */
  abstract void apply(OpenOperation op);

  /**
   * Ends the operation.
   *
   * @param event the index of its completion
   */
  abstract void end(OpenOperation op, long event);

  /**
   * Changes a completing operation's result so that the history is provably invalid; returns false
   * if it cannot.
   */
  abstract boolean falsify(OpenOperation op);
}
