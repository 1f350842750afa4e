package minos.raft;

import java.time.Duration;

/**
 * The election timeout and the heartbeat interval.
 *
 * @param electionMin the minimum election timeout T; each timeout is random in [T, 2T) (Raft paper,
 *     §5.2)
 * @param heartbeat the interval of a leader's heartbeats
 */
public record RaftTimeouts(Duration electionMin, Duration heartbeat) {
  /** For a data centre: heartbeats every 50 ms, election timeouts of 300 to 600 ms. */
  public static final RaftTimeouts DEFAULT = ofMillis(300, 50);

  public static RaftTimeouts ofMillis(long electionMin, long heartbeat) {
    return new RaftTimeouts(Duration.ofMillis(electionMin), Duration.ofMillis(heartbeat));
  }
}
