package minos.fault;

import java.util.Optional;

/**
 * Whether an injected fault really tested the store.
 *
 * @param missedLeader whether a fault aimed at the leader or a follower hit random nodes instead
 * @param ineffectiveReason why the fault was harmless; empty if it was effective
 * @param unobservedReason why clients could not see its effect; empty if they could
 */
public record FaultExposure(
    boolean missedLeader, Optional<String> ineffectiveReason, Optional<String> unobservedReason) {
  /** The exposure of a fault that was effective and observed. */
  public static final FaultExposure FULL =
      new FaultExposure(
          /* missedLeader= */ false,
          /* ineffectiveReason= */ Optional.empty(),
          /* unobservedReason= */ Optional.empty());

  public static FaultExposure leaderMissed(String why) {
    return new FaultExposure(
        /* missedLeader= */ true, Optional.of(why), /* unobservedReason= */ Optional.empty());
  }

  public static FaultExposure ineffective(String why) {
    return new FaultExposure(
        /* missedLeader= */ false, Optional.of(why), /* unobservedReason= */ Optional.empty());
  }
}
