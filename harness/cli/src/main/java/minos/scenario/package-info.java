/** Turns a failed run into a scenario, for {@code minos shrink} and for suites. */
@NullMarked
package minos.scenario;

import org.jspecify.annotations.NullMarked;
