/**
 * {@code minos check}. The subpackage {@code input} finds and loads histories, {@code choice} picks
 * checkers using {@code minos.recorded.infer}, and {@code verdict} runs them. {@code InputCheck}
 * ties these steps together. Uses only the public types of {@link minos.cli}. Read {@link
 * minos.cli.check.CheckCommand} first.
 */
@NullMarked
package minos.cli.check;

import org.jspecify.annotations.NullMarked;
