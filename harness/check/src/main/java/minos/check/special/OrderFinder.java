package minos.check.special;

import java.util.Optional;
import minos.check.calls.Calls;

/** Finds a linearization of the calls on one object. If none exists, it gives no counterexample. */
public interface OrderFinder {
  Calls calls();

  /**
   * Returns a linearization of the prefix of events that ends at {@code lastRank}. Empty means that
   * this prefix and all longer prefixes are non-linearizable.
   *
   * <p>Calls still open at the end of the prefix may or may not have happened. Their results may
   * later invalidate the returned order.
   *
   * @param lastRank the position of the prefix's last event among the object's events
   */
  Optional<int[]> order(int lastRank);
}
