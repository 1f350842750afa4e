/**
 * Finds and loads the histories passed to {@code minos check}. Read {@link
 * minos.cli.check.input.CheckInput} first.
 */
@NullMarked
package minos.cli.check.input;

import org.jspecify.annotations.NullMarked;
