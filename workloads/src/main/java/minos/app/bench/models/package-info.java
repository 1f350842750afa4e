/** Five objects as users of porcupine model them, for the benchmark of the general search. */
@NullMarked
package minos.app.bench.models;

import org.jspecify.annotations.NullMarked;
