/**
 * From a recorded history to its verdict: the one pipeline of {@code minos check} and the library.
 */
@NullMarked
package minos.recorded;

import org.jspecify.annotations.NullMarked;
