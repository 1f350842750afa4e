/** Temporarily accepted failures, listed in a suite or a store description. */
@NullMarked
package minos.quarantine;

import org.jspecify.annotations.NullMarked;
