/**
 * Infers how to check a recorded history, and finds the data that this check would ignore. Pure,
 * except that {@link minos.recorded.infer.JepsenTest} reads files. Read {@link
 * minos.recorded.infer.ModelInference} first.
 */
@NullMarked
package minos.recorded.infer;

import org.jspecify.annotations.NullMarked;
