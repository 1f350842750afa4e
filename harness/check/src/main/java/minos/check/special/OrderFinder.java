package minos.check.special;

import java.util.Optional;
import minos.check.calls.Calls;

/**
 * Finds an order that explains the calls on one object, or shows that there is none, but not why.
 */
public interface OrderFinder {
  Calls calls();

  /**
   * Returns an order that explains all events up to a given one. Empty only if there is none; then
   * there is none for later events either.
   *
   * <p>Calls that return after the last event may have happened or not. If there are such calls,
   * the order may also be one that only a later event excludes.
   *
   * @param last the rank of the event
   */
  Optional<int[]> order(int last);
}
