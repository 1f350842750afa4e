/**
 * Runs Knossos for a second opinion, if the user has it: in its own JVM with its own heap and time
 * limit. The only package that uses Clojure. Read {@link minos.check.knossos.Knossos} first, then
 * {@link minos.check.knossos.KnossosMain}, which runs in the other JVM.
 */
@NullMarked
package minos.check.knossos;

import org.jspecify.annotations.NullMarked;
