/**
 * Matches the failures of a suite run to earlier findings. Begin with {@link
 * minos.suite.triage.Triage}.
 */
@NullMarked
package minos.suite.triage;

import org.jspecify.annotations.NullMarked;
