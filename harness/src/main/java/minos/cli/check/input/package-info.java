/**
 * Finds the histories that the arguments of {@code minos check} name, and loads them. Read {@link
 * minos.cli.check.input.CheckInput} first.
 */
@NullMarked
package minos.cli.check.input;

import org.jspecify.annotations.NullMarked;
