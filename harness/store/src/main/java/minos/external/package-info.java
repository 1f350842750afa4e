/**
 * Generators, models and checkers implemented as external programs, in any language. They read and
 * write JSON lines.
 */
@NullMarked
package minos.external;

import org.jspecify.annotations.NullMarked;
