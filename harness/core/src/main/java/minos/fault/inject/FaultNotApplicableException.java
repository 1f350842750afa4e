package minos.fault.inject;

import minos.cluster.FaultNotInjected;

/**
 * Thrown if a fault has nothing to act on, such as no snapshot to corrupt, and will not take effect
 * later. It counts as not begun, and casts no doubt on the other faults of the run.
 */
final class FaultNotApplicableException extends FaultNotInjected {
  FaultNotApplicableException(String why) {
    super(why);
  }
}
