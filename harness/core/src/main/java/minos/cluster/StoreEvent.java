package minos.cluster;

import java.util.Set;
import minos.text.Labelled;

/**
 * An event in the store that can trigger a fault.
 *
 * @param node where it happened; empty if unknown
 */
public record StoreEvent(Kind kind, String node) {
  /** The kinds of events. */
  public enum Kind implements Labelled {
    /** A node has become leader. */
    LEADER,
    /** A node has logged a line about a vote. */
    VOTE,
    /** A client's change was acknowledged. */
    WRITE,
    /** A client's write timed out, or the store refused an unconditional write (not a CAS). */
    FAILED_WRITE,
    /** Killed nodes are running again. */
    RESTART,
    /** A fault was healed, other than by a {@link #RESTART}. */
    HEAL,
    /** A node has logged a line that matches a trigger pattern. */
    LOG_LINE,
    /** The ballast (background writes outside the history) has started. */
    BALLAST,
    /** A node has taken a snapshot. */
    SNAPSHOT,
    /** A node receives a snapshot from another, or installs it. */
    SNAPSHOT_INSTALL,
    /** A node has begun a new log file. */
    LOG_ROLL,
    /** A node has removed old data. */
    COMPACTION,
    /** A node has made the system call at which a fault was set to strike. */
    ARMED_CALL,
    /** A write was acknowledged before a majority had synced it. */
    UNSYNCED_WRITE,
    /** A node has answered a read without hearing from a peer meanwhile. */
    LOCAL_READ;

    /** Events that occur only once a store has enough data. */
    public static final Set<Kind> MAINTENANCE =
        Set.of(SNAPSHOT, SNAPSHOT_INSTALL, LOG_ROLL, COMPACTION);
  }
}
