package minos.suite.schedule;

import java.util.List;
import minos.suite.SuiteCase;

/**
 * One attempt of a case.
 *
 * @param index the position of its case in {@link SuiteConfig#cases}
 * @param number counts the attempts of the case, from 1
 * @param effectiveCase the case with this run's seed, faults and duration
 * @param replacedCases the cases that this run replaces by running longer; see {@link
 *     minos.suite.LongerRuns}
 * @param endsAtViolation false if the violation may be accepted, now or later, and so must not cut
 *     the other faults short
 */
public record ScheduledRun(
    int index,
    int number,
    SuiteCase effectiveCase,
    List<Integer> replacedCases,
    boolean endsAtViolation) {}
