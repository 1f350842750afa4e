/**
 * Chooses the models and checkers for a history. Without options, infers them from the operations.
 * Read {@link minos.cli.check.choice.CheckOptions} first.
 */
@NullMarked
package minos.cli.check.choice;

import org.jspecify.annotations.NullMarked;
