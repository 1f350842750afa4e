package minos.check.aggregate.revision;

import java.util.EnumSet;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.proof.Reason;

/** Tells the first violation of each rule, since it repeats in many later operations. */
final class Violations {
  enum Rule {
    ONE_HISTORY("revisions that exclude each other"),
    REAL_TIME("a revision that goes back"),
    ONCE_IN_ORDER("a watch out of order"),
    NOT_BEFORE_START("a watch that starts too early"),
    NONE_MISSED("a watch that misses a change"),
    /** Stores keep deletions in another way than values, and lose them for other reasons. */
    NO_DELETION_MISSED("a watch that misses a deletion"),
    PROGRESS_AFTER_CHANGES("early progress notification"),
    PROGRESS_FORWARD("progress that goes back"),
    RESULTS("wrong result at a revision");

    /** A part of fingerprints, so it never changes. */
    private final String anomaly;

    Rule(String anomaly) {
      this.anomaly = anomaly;
    }
  }

  private final CheckFindings findings;
  private final Set<Rule> broken = EnumSet.noneOf(Rule.class);

  Violations(CheckFindings findings) {
    this.findings = findings;
  }

  /**
   * @param refused the operation that cannot be right beside the others
   */
  void add(Rule rule, Reason sentence, int refused, int... others) {
    if (broken.add(rule)) {
      findings.wrong(rule.anomaly, sentence, refused, others);
    }
  }

  boolean has(Rule rule) {
    return broken.contains(rule);
  }
}
