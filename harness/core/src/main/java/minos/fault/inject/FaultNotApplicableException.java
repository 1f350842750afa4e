package minos.fault.inject;

import minos.cluster.FaultNotInjected;

/**
 * Thrown if a fault has nothing to act on, such as no snapshot to corrupt. The fault counts as
 * never started, and cannot take effect later. The run's other faults remain valid.
 */
final class FaultNotApplicableException extends FaultNotInjected {
  FaultNotApplicableException(String why) {
    super(why);
  }
}
