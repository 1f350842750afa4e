/**
 * {@code minos check}: {@code input} finds and loads the histories, {@code choice} chooses their
 * checkers with the help of {@code infer}, and {@code verdict} runs them; {@code InputCheck} has
 * these steps. Uses only the public types of {@link minos.cli}. Read {@link
 * minos.cli.check.CheckCommand} first.
 */
@NullMarked
package minos.cli.check;

import org.jspecify.annotations.NullMarked;
