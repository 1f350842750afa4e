package minos.check.online;

import java.util.Optional;
import minos.history.Op;

/** Checks one object while operations on it arrive. */
sealed interface ObjectMonitor
    permits RecheckingObjectMonitor,
        SegmentedObjectMonitor,
        AdaptiveObjectMonitor,
        EvictedObjectMonitor {

  void take(Op op);

  /** Checks all events that can be checked already. */
  void look();

  /** Checks all remaining events, because no more follow. */
  void close();

  /** Whether all events so far were checked. */
  boolean isIdle();

  Optional<LinearizabilityViolation> violation();

  /** Why the object is no longer checked; empty if it still is. */
  Optional<String> unjudged();

  /** Whether the result of some operation depends on the object's state. */
  boolean observes();

  /** The number of events that were checked and removed from memory. */
  long judged();
}
