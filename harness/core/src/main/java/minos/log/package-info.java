/**
 * The log of a run, {@code minos.log}; needs no logging back end. Begin with {@link
 * minos.log.MinosLog}.
 */
@NullMarked
package minos.log;

import org.jspecify.annotations.NullMarked;
