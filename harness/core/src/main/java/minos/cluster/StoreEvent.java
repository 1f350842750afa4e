package minos.cluster;

import java.util.Locale;

/**
 * Something that a store has just done, and that a fault can follow at once.
 *
 * @param node where it happened; empty if that is unknown
 */
public record StoreEvent(Kind kind, String node) {
  /** The kinds of events. */
  public enum Kind {
    /** A node has begun to lead. */
    LEADER,
    /** A node has logged a line about a vote. */
    VOTE,
    /** A client's change was acknowledged. */
    WRITE,
    /** Killed nodes are running again. */
    RESTART,
    /** Any other fault was healed. */
    HEAL,
    /** A node has logged a line that the store description names. */
    LOG_LINE;

    /** The name in faults.json. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
