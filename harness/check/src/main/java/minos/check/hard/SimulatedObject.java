package minos.check.hard;

import java.util.SplittableRandom;

/** An object of a {@link HistoryShape.Kind}. A falsified result is provably wrong. */
abstract class SimulatedObject implements SimulatedTarget {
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
}
