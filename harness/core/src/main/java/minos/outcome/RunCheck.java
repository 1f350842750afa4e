package minos.outcome;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A check that can give a finding or a doubt. All but the first two are parts of a stored verdict,
 * in this order.
 */
public enum RunCheck {
  HISTORY(Finding.Kind.CONTRADICTION),
  /** The run as a whole: it was aborted, or a client got an answer that no request can have. */
  RUN(Finding.Kind.CONTRADICTION),
  INVARIANTS(Finding.Kind.CONTRADICTION),
  LIVENESS(Finding.Kind.HANG),
  AVAILABILITY(Finding.Kind.UNAVAILABILITY),
  BALLAST(Finding.Kind.CONTRADICTION),
  REPLICAS(Finding.Kind.CONTRADICTION),
  FAULTS,
  NODES(Finding.Kind.CRASH),
  PROGRESS,
  RECOVERY(Finding.Kind.HANG),
  OVERLOAD,
  COVERAGE,
  LOG_LINES(Finding.Kind.LOG_REPORT),
  LOG_REPORTS(Finding.Kind.LOG_REPORT),
  REPEATABILITY,
  SERVER_LOGS(Finding.Kind.LOG_REPORT);

  private final Optional<Finding.Kind> finds;

  RunCheck(Finding.Kind finds) {
    this.finds = Optional.of(finds);
  }

  RunCheck() {
    this.finds = Optional.empty();
  }

  /** Empty if it gives only doubts. */
  Optional<Finding.Kind> finds() {
    return finds;
  }

  /** Its name in a verdict. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** The check with a stored name; {@link #RUN} for one that this version does not know. */
  public static RunCheck labelled(String label) {
    return Stream.of(values()).filter(check -> check.label().equals(label)).findFirst().orElse(RUN);
  }

  /** Whether it means something only for a run that was not stopped early. */
  boolean needsWholeRun() {
    return Set.of(FAULTS, PROGRESS, RECOVERY, COVERAGE, OVERLOAD).contains(this);
  }
}
