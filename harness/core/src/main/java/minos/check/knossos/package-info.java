/**
 * Runs Knossos, if installed, for a second opinion. Knossos gets its own JVM, heap and time limit.
 * Only this package uses Clojure. Read {@link minos.check.knossos.Knossos} first, then {@link
 * minos.check.knossos.KnossosMain}, which runs in the other JVM.
 */
@NullMarked
package minos.check.knossos;

import org.jspecify.annotations.NullMarked;
