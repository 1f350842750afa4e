package minos.fault;

import java.util.Optional;

/**
 * Why an injected fault may not have tested the store.
 *
 * @param missedLeader whether the fault's target depended on the leader, but it hit random nodes
 * @param ineffectiveReason why the fault could do no harm; empty if it was effective
 * @param unobservedReason why clients could not have seen its effect; empty if they could
 */
public record FaultExposure(
    boolean missedLeader, Optional<String> ineffectiveReason, Optional<String> unobservedReason) {
  /** The exposure of a fault that was effective and observed. */
  public static final FaultExposure FULL =
      new FaultExposure(false, Optional.empty(), Optional.empty());

  public static FaultExposure missingLeader(String why) {
    return new FaultExposure(true, Optional.of(why), Optional.empty());
  }

  public static FaultExposure ineffective(String why) {
    return new FaultExposure(false, Optional.of(why), Optional.empty());
  }
}
