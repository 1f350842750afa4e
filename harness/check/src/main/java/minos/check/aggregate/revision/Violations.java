package minos.check.aggregate.revision;

import java.util.EnumSet;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.proof.Reason;

/** Tells the first violation of each rule, since it repeats in many later operations. */
final class Violations {
  enum Rule {
    ONE_HISTORY,
    REAL_TIME,
    ONCE_IN_ORDER,
    NOT_BEFORE_START,
    NONE_MISSED,
    /** Stores keep deletions in another way than values, and lose them for other reasons. */
    NO_DELETION_MISSED,
    PROGRESS_AFTER_CHANGES,
    PROGRESS_FORWARD,
    RESULTS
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
      findings.wrong(sentence, refused, others);
    }
  }

  boolean has(Rule rule) {
    return broken.contains(rule);
  }
}
