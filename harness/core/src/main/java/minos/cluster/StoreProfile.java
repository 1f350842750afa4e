package minos.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The store description's settings for runs and checks. {@link SystemUnderTest#profile} passes them
 * as one object, so a new setting needs no forwarding method.
 *
 * @param logFormat how to parse term, role and commit index from the logs of the first
 *     client-facing role
 * @param logLines required and forbidden server log lines
 * @param clientTimeout how long clients wait for an answer, if the user set it
 * @param staleReads the store's read guarantee; empty if reads are linearizable
 * @param survivesEmptyDisk whether the store promises that a node may rejoin without its files
 */
public record StoreProfile(
    Optional<ServerLogFormat> logFormat,
    LogLines logLines,
    Optional<Duration> clientTimeout,
    StateRequest stateRequest,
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
