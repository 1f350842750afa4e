package minos.run.loop;

import minos.generate.Generator;
import minos.generate.Generators;

/**
 * Starts client operations during the load phase: generated ones, or those of a script, which have
 * fixed times.
 */
interface OperationStarter {
  void start();

  /**
   * Begins or ends a surge of the load (a higher rate on fewer objects, around a fault), unless the
   * operations have fixed times.
   *
   * @param factor the rate multiplier; 1 ends the surge
   */
  default void setRateFactor(int factor) {}

  /**
   * Starts no more operations.
   *
   * @return extra final reads, beyond the workload's
   */
  Generator stop();

  /** The operations that would come next; none if they have fixed times. */
  default Generator remainingLoad() {
    return Generators.nothing();
  }

  /** Whether all operations have started. */
  boolean isExhausted();

  /**
   * Shifts the remaining operations of a script in time, so that they stay aligned with their
   * faults.
   */
  default void shiftScriptBy(long nanos) {}
}
