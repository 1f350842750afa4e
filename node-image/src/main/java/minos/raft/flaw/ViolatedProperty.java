package minos.raft.flaw;

/** The property that a planted bug violates. The first five are in figure 3 of the Raft paper. */
public enum ViolatedProperty {
  ELECTION_SAFETY,
  LEADER_APPEND_ONLY,
  LOG_MATCHING,
  LEADER_COMPLETENESS,
  STATE_MACHINE_SAFETY,
  /** Acknowledged operations survive every crash that the cluster tolerates. */
  DURABILITY,
  LINEARIZABILITY,
  /** A retried command takes effect once. */
  EXACTLY_ONCE,
  LIVENESS
}
