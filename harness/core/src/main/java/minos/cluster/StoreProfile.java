package minos.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The parts of a store description that runs and checks use. {@link SystemUnderTest#profile}
 * returns them together.
 *
 * @param logFormat how to parse term, role and commit index from server logs; if clients talk to
 *     several kinds of servers, this is the format of the first kind
 * @param logLineRules required and forbidden server log lines
 * @param clientTimeout how long clients wait for an answer, if the user set it
 * @param stateRequest how to query a node's local state
 * @param weakReadGuarantee the store's read guarantee; empty if reads are linearizable
 * @param survivesEmptyDisk whether the store promises that a node may rejoin without its files
 */
public record StoreProfile(
    Optional<ServerLogFormat> logFormat,
    LogLineRules logLineRules,
    Optional<Duration> clientTimeout,
    StateRequest stateRequest,
    Optional<String> weakReadGuarantee,
    boolean survivesEmptyDisk) {
  /** The profile of a store without a description. */
  public static final StoreProfile NONE =
      new StoreProfile(
          /* logFormat= */ Optional.empty(),
          LogLineRules.NONE,
          /* clientTimeout= */ Optional.empty(),
          StateRequest.NONE,
          /* weakReadGuarantee= */ Optional.empty(),
          /* survivesEmptyDisk= */ false);
}
