package minos.suite.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Chooses the faults that a run of one store goes without. Every fault stays, unless accepted
 * findings end most runs, and so hide all others.
 */
final class TriggerAvoidance {
  private static final int RETRIES_MAX = 4;

  /** For each accepted failure, the fault groups that may have caused it. */
  private final List<List<String>> suspects = new ArrayList<>();

  private int fullRuns;
  private int failedFullRuns;
  private int reducedCases;
  private boolean hasPassed;

  /** Notes a run that has ended, with the suspected groups of each accepted failure in it. */
  void add(boolean isFullFirstAttempt, boolean isValid, List<List<String>> suspectedGroups) {
    suspects.addAll(suspectedGroups);
    hasPassed |= isValid;
    if (isFullFirstAttempt) {
      fullRuns++;
      failedFullRuns += suspectedGroups.isEmpty() ? 0 : 1;
    }
  }

  /** The groups to omit from the first run of a case; none for at least half of the cases. */
  List<String> takeForNewCase() {
    if (2 * failedFullRuns <= fullRuns || reducedCases >= fullRuns) {
      return List.of();
    }
    reducedCases++;
    return likeliestGroups();
  }

  /**
   * A suite needs a case that passes, so until then, a failed one may run again with fewer faults.
   */
  boolean allowsRetry(int attempts) {
    return !hasPassed && attempts <= RETRIES_MAX;
  }

  /** A few groups, such that each failure had one of them. */
  List<String> likeliestGroups() {
    List<String> chosen = new ArrayList<>();
    List<List<String>> left = new ArrayList<>(suspects);
    left.removeIf(List::isEmpty);
    while (!left.isEmpty()) {
      List<String> all = left.stream().flatMap(List::stream).toList();
      String commonest =
          Collections.max(
              new TreeSet<>(all).reversed(),
              Comparator.comparingInt(it -> Collections.frequency(all, it)));
      chosen.add(commonest);
      left.removeIf(it -> it.contains(commonest));
    }
    return chosen;
  }
}
