package minos.raft;

import java.time.Duration;

/**
 * When servers begin elections, and how often leaders prevent that.
 *
 * @param electionMin shortest election timeout; each timeout is random between this and twice this
 *     (§5.2)
 * @param heartbeat interval of a leader's heartbeats
 */
public record RaftTimeouts(Duration electionMin, Duration heartbeat) {
  /** For a data centre: heartbeats every 50 ms, election timeouts of 300 to 600 ms. */
  public static final RaftTimeouts USUAL = ofMillis(300, 50);

  public static RaftTimeouts ofMillis(long electionMin, long heartbeat) {
    return new RaftTimeouts(Duration.ofMillis(electionMin), Duration.ofMillis(heartbeat));
  }
}
