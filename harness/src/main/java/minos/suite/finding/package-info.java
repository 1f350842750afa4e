/**
 * What suites remember of their findings, as values. Begin with {@link
 * minos.suite.finding.TrackedFinding}.
 */
@NullMarked
package minos.suite.finding;

import org.jspecify.annotations.NullMarked;
