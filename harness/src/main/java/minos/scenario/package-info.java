/** Makes a scenario of a failed run, for {@code minos shrink} and for suites. */
@NullMarked
package minos.scenario;

import org.jspecify.annotations.NullMarked;
