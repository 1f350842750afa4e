package minos.suite.schedule;

import java.util.List;
import java.util.Optional;
import minos.suite.SuiteCase;

/** What the scheduler of a suite needs to know about the place where cases run. */
public interface SuiteHost {
  /** Why the case cannot run here; empty if it can. */
  Optional<String> whyUnavailable(SuiteCase testCase);

  /** Whether a real-time case can start now, beside the running ones. */
  boolean hasRoomFor(SuiteCase testCase, List<SuiteCase> running);
}
