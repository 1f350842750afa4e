package minos.suite.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.triage.FindingMatcher;

/**
 * The cases of a suite and the limits for running them.
 *
 * @param suite the parsed suite file
 * @param budget overrides the budget in the file
 * @param parallel the number of concurrent simulated runs
 * @param shouldShrink whether to reserve time for shrinking
 */
public record SuiteConfig(
    Suite suite,
    List<SuiteCase> cases,
    Optional<Duration> budget,
    int parallel,
    boolean failFast,
    boolean shouldShrink,
    FindingMatcher matcher) {}
