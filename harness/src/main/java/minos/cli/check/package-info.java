/**
 * {@code minos check}: {@code input} finds and loads the histories, {@code choice} chooses their
 * checkers with the help of {@code minos.recorded.infer}, and {@code verdict} runs the checkers;
 * {@code InputCheck} performs these steps. Uses only the public types of {@link minos.cli}. Read
 * {@link minos.cli.check.CheckCommand} first.
 */
@NullMarked
package minos.cli.check;

import org.jspecify.annotations.NullMarked;
