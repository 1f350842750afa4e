package minos.suite.finding;

import minos.text.Labelled;

/** The status of a finding after a suite run. Reports list findings in this order. */
public enum FindingStatus implements Labelled {
  NEW,
  RETURNED,
  GONE,
  KNOWN;

  /** Whether the bug is new or has returned since the previous night. */
  public boolean isNewOrReturned() {
    return this == NEW || this == RETURNED;
  }
}
