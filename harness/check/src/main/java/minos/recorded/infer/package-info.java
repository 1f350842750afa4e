/**
 * Infers what a recorded history is to be checked for, and finds what of it that check would not
 * use. Pure, except that {@link minos.recorded.infer.JepsenTest} reads files. Read {@link
 * minos.recorded.infer.ModelInference} first.
 */
@NullMarked
package minos.recorded.infer;

import org.jspecify.annotations.NullMarked;
