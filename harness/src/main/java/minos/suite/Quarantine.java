package minos.suite;

import java.time.LocalDate;

/**
 * Cases with a known failure, which do not fail the suite until the quarantine expires.
 *
 * @param cases a pattern of names, see {@link SuiteCase#matchesName} takes them
 * @param owner who will fix the failure
 * @param reason of the failure, with the issue
 * @param expires the last day of the quarantine
 * @param where file and line
 */
public record Quarantine(
    String cases, String owner, String reason, LocalDate expires, String where) {

  public boolean matches(SuiteCase one) {
    return one.matchesName(cases);
  }

  public boolean isExpired(LocalDate today) {
    return today.isAfter(expires);
  }

  /**
   * Describes the quarantine for reports: {@code quarantined until 2026-12-31 for anna: #123 lease
   * reads}.
   */
  String sentence() {
    return "quarantined until " + expires + " for " + owner + ": " + reason;
  }
}
