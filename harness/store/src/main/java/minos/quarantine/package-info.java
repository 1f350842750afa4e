/** Failures that people have accepted for a time, in a suite or in a store description. */
@NullMarked
package minos.quarantine;

import org.jspecify.annotations.NullMarked;
