/**
 * Generators, models and checkers that are the user's programs, in any language. They read and
 * write JSON lines.
 */
@NullMarked
package minos.external;

import org.jspecify.annotations.NullMarked;
