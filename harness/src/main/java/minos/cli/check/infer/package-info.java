/**
 * Infers what a recorded history is to be checked for, and finds what of it that check would not
 * use. Pure, except that {@link minos.cli.check.infer.JepsenTest} reads files. Read {@link
 * minos.cli.check.infer.ModelInference} first.
 */
@NullMarked
package minos.cli.check.infer;

import org.jspecify.annotations.NullMarked;
