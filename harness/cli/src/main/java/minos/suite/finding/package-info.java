/**
 * Value types for the findings that persist between suite runs. Begin with {@link
 * minos.suite.finding.TrackedFinding}.
 */
@NullMarked
package minos.suite.finding;

import org.jspecify.annotations.NullMarked;
