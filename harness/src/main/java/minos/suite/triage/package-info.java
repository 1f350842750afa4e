/**
 * Compares the failures of a night with the findings of earlier nights. Begin with {@link
 * minos.suite.triage.Triage}.
 */
@NullMarked
package minos.suite.triage;

import org.jspecify.annotations.NullMarked;
