package minos.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The keys of a store description that runs and checks read. It reaches them whole, through {@link
 * SystemUnderTest#profile}, so a new key needs no method in between.
 *
 * @param logFormat where the logs of the first role that clients talk to state their term, role and
 *     commit index
 * @param logLines the lines that the logs of servers must have, and must not have
 * @param clientTimeout how long clients wait for an answer, if the user has chosen that
 * @param staleReads what the store promises of its reads; empty if they are linearizable
 * @param survivesEmptyDisk whether the store promises that a node may return without its files
 */
public record StoreProfile(
    Optional<ServerLogFormat> logFormat,
    LogLines logLines,
    Optional<Duration> clientTimeout,
    StateRequest state,
    Optional<String> staleReads,
    boolean survivesEmptyDisk) {
  /** The profile of a store without a description. */
  public static final StoreProfile NONE =
      new StoreProfile(
          Optional.empty(),
          LogLines.NONE,
          Optional.empty(),
          StateRequest.NONE,
          Optional.empty(),
          false);
}
