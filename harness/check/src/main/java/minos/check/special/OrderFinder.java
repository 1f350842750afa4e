package minos.check.special;

import java.util.Optional;
import minos.check.calls.Calls;

/**
 * Finds a linearization of the calls on one object, or proves without explanation that none exists.
 */
public interface OrderFinder {
  Calls calls();

  /**
   * Returns a linearization of the events up to a rank. Empty only if none exists; then no longer
   * prefix has one either.
   *
   * <p>Calls that return later may or may not have happened. With such calls, a later event may
   * still rule out the returned order.
   *
   * @param lastRank the rank of the last event
   */
  Optional<int[]> order(int lastRank);
}
