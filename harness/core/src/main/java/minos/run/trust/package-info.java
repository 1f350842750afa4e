/**
 * Decides whether a run has tested what was asked for. Read {@link minos.run.trust.RunTrustCheck}
 * first.
 */
@NullMarked
package minos.run.trust;

import org.jspecify.annotations.NullMarked;
