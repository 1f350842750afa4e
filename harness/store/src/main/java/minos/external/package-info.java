/**
 * Generators, models and checkers that are programs of the user, in any language. They speak JSON
 * lines.
 */
@NullMarked
package minos.external;

import org.jspecify.annotations.NullMarked;
