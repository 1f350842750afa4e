package minos.fault;

import java.util.Optional;

/**
 * What kept a fault that happened from testing the store.
 *
 * @param missedLeader whether it was aimed by the leader's position, but hit random nodes
 * @param missed why it could not do its harm; empty if it was effective
 * @param unobserved why clients could not have seen its harm; empty if they could
 */
public record FaultExposure(
    boolean missedLeader, Optional<String> missed, Optional<String> unobserved) {
  /** The exposure of a fault that was effective and observed. */
  public static final FaultExposure FULL =
      new FaultExposure(false, Optional.empty(), Optional.empty());

  public static FaultExposure missingLeader(String why) {
    return new FaultExposure(true, Optional.of(why), Optional.empty());
  }

  public static FaultExposure harmless(String why) {
    return new FaultExposure(false, Optional.of(why), Optional.empty());
  }
}
