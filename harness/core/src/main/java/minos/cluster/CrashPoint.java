package minos.cluster;

import minos.text.Labelled;

/**
 * A point in the protocol where a test build of a node can be made to crash. In the names, "force"
 * means fsync, and "ballot" means term and vote.
 */
public enum CrashPoint implements Labelled {
  /** Log entries are appended, but not yet fsynced. */
  BEFORE_LOG_FORCE,
  /** Log entries are fsynced, but not yet acknowledged. */
  AFTER_LOG_FORCE,
  /** A term or a vote is written, but not yet fsynced. */
  BEFORE_BALLOT_FORCE,
  /** A term or a vote is fsynced, but not yet sent. */
  AFTER_BALLOT_FORCE,
  /** A snapshot is partly written. */
  IN_SNAPSHOT,
  /** A snapshot is written, but not yet renamed into place. */
  BEFORE_SNAPSHOT_NAMED,
  /** A snapshot is renamed into place, but the rename is not yet fsynced. */
  AFTER_SNAPSHOT_NAMED
}
