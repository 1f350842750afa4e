package minos.suite.finding;

import java.util.Locale;

/** What a night says of a finding, in the order of reports. */
public enum FindingStatus {
  NEW,
  RETURNED,
  GONE,
  KNOWN;

  /** Whether the bug was not there in the night before. */
  public boolean hasAppeared() {
    return this == NEW || this == RETURNED;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
