package minos.fault.schedule;

/** The kinds of rounds of the dense schedule. */
enum RoundKind {
  /** A power loss of all nodes. */
  BLACKOUT,
  /** A long outage of the leader. */
  LONG_ISOLATION,
  RANDOM_MOVES,
  /** A single fault, which needs a healthy cluster. */
  SOLO,
  SUCCESSION,
  FORMER_LEADER,
  CATCH_UP,
  OUTAGE,
  SYSTEM_CALLS,
  INTERRUPTED_ACTION,
  TAKE_AWAY_COPIES,
  DAMAGE_HOLDER,
  SKIPPED_SYNC,
  FAILED_WRITE,
  LOCAL_READER
}
