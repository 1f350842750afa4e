/** Five objects modelled as Porcupine users would, to benchmark the general search. */
@NullMarked
package minos.app.bench.models;

import org.jspecify.annotations.NullMarked;
