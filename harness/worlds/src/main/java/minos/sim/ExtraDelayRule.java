package minos.sim;

/**
 * A rule for delaying messages between nodes. Some bugs appear only if one node is slow for a
 * while, or if messages are heavily reordered.
 */
public enum ExtraDelayRule {
  NONE("no message has an extra delay"),
  /** Delays one message in eight until later ones have arrived. */
  NEWEST_LAST("one in eight messages is delayed until later ones have overtaken it"),
  /**
   * Delays all messages from one node, and periodically picks another node. Modeled on PCT
   * (Burckhardt et al.: A randomized scheduler with probabilistic guarantees of finding bugs,
   * ASPLOS 2010).
   */
  PRIORITIES("all messages of one node are delayed; about every second, another node is chosen");

  private final String summary;

  ExtraDelayRule(String summary) {
    this.summary = summary;
  }

  /** Describes the rule in the report of a run. */
  String summary() {
    return summary;
  }
}
