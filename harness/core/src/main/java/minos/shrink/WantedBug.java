package minos.shrink;

import java.util.function.Predicate;
import minos.outcome.Finding;

/**
 * What "the same bug" means while a run is shrunk.
 *
 * @param finding the finding of the recorded run, from a new check of its history, which names no
 *     cause
 * @param belongsElsewhere whether a finding is that of another bug: accepted, or known to a suite
 */
public record WantedBug(Finding finding, Predicate<Finding> belongsElsewhere) {
  /**
   * Whether a finding shows the bug. One bug may contradict clients in several ways, with several
   * causes. A crash or a hang is the same only by its fingerprint.
   */
  public boolean isShownBy(Finding other) {
    boolean isAlike =
        finding.isSeenByClients() ? other.isSeenByClients() : finding.isSameBugAs(other);
    return isAlike && !belongsElsewhere.test(other);
  }
}
