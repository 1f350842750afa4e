package minos.check.hard;

import java.util.Optional;

/**
 * Simulates an object on which each operation takes effect at one moment, so that its history is
 * valid unless {@link #falsify} changes a result.
 */
public interface SimulatedTarget {
  /** Chooses the operation's name and argument. */
  void begin(OpenOperation op);

  /** Performs the operation, and sets its result. */
  void apply(OpenOperation op);

  /**
   * Ends the operation.
   *
   * @param event the index of its completion
   */
  void end(OpenOperation op, long event);

  /** Makes a completing operation's result wrong; returns false if it cannot. */
  boolean falsify(OpenOperation op);

  /** The name of an operation without an argument that runs alone, after all others. */
  default Optional<String> finalOperation() {
    return Optional.empty();
  }
}
