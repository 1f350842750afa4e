/** Performs many runs: which comes next is up to a source, and all else to the one runner. */
@NullMarked
package minos.run.series;

import org.jspecify.annotations.NullMarked;
