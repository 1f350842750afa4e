/**
 * The pipeline from a recorded history to its verdict, shared by {@code minos check} and the
 * library.
 */
@NullMarked
package minos.recorded;

import org.jspecify.annotations.NullMarked;
