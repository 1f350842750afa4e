package minos.check.aggregate.revision;

import java.util.EnumSet;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Collects the violations of a store with revisions and watches, such as etcd. Reports only the
 * first violation of each rule, since many later operations repeat the same violation.
 */
final class Violations {
  enum Rule {
    ONE_HISTORY("revisions that exclude each other"),
    REAL_TIME("a revision that goes back"),
    ONCE_IN_ORDER("a watch out of order"),
    NOT_BEFORE_START("a watch that starts too early"),
    NONE_MISSED("a watch that misses a change"),
    /**
     * A separate rule, since stores record deletions differently and lose them for different
     * reasons.
     */
    NO_DELETION_MISSED("a watch that misses a deletion"),
    PROGRESS_AFTER_CHANGES("early progress notification"),
    PROGRESS_FORWARD("progress that goes back"),
    RESULTS("wrong result at a revision");

    /**
     * The name of the anomaly. It must not change, since the stored fingerprints of findings
     * contain it.
     */
    private final String anomaly;

    Rule(String anomaly) {
      this.anomaly = anomaly;
    }
  }

  private final CheckFindings findings;
  private final Set<Rule> violated = EnumSet.noneOf(Rule.class);

  Violations(CheckFindings findings) {
    this.findings = findings;
  }

  /**
   * Reports a violation if it is the first of its rule.
   *
   * @param offender the operation that contradicts the others
   */
  void add(Rule rule, Reason sentence, int offender, int... others) {
    if (violated.add(rule)) {
      findings.addViolation(rule.anomaly, sentence, offender, others);
    }
  }

  /** Like {@link CheckFindings#report}, if the violation is the first of its rule. */
  void report(Rule rule, String format, @Nullable Object... arguments) {
    if (violated.add(rule)) {
      findings.reportAnomaly(rule.anomaly, Reason.format(format, arguments));
    }
  }

  boolean isEmpty() {
    return violated.isEmpty();
  }

  boolean isViolated(Rule rule) {
    return violated.contains(rule);
  }
}
