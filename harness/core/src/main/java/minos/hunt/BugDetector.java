package minos.hunt;

import java.util.Locale;
import java.util.Map;
import minos.outcome.Finding;
import minos.outcome.RunCheck;

/** A method of detecting that a run has a bug. */
public enum BugDetector {
  /** Checks the system's own invariants after each of its steps. */
  INVARIANT,
  /** Checks only what clients saw, as any run does; works for every store. */
  HISTORY,
  /** Detects nodes that crash on their own, mostly on a failed assertion. */
  NODE,
  /** Checks that, after all faults are healed, all objects respond and the nodes stabilize. */
  LIVENESS;

  /** The name in tables and JSON. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The detector that has made a finding. */
  public static BugDetector of(Finding finding) {
    return Map.of(RunCheck.INVARIANTS, INVARIANT, RunCheck.NODES, NODE, RunCheck.LIVENESS, LIVENESS)
        .getOrDefault(finding.check(), HISTORY);
  }
}
