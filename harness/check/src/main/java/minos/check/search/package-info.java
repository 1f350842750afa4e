/**
 * Searches for a linearization of the calls on one object, for any model, within a budget. Internal
 * to the checkers. Read {@link minos.check.search.LinearizationSearch} first.
 */
@NullMarked
package minos.check.search;

import org.jspecify.annotations.NullMarked;
