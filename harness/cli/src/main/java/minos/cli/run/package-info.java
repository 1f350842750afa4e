/**
 * {@code run}, {@code replay}, {@code trace} and {@code hunt}. Read {@link
 * minos.cli.run.RunCommand} first.
 */
@NullMarked
package minos.cli.run;

import org.jspecify.annotations.NullMarked;
