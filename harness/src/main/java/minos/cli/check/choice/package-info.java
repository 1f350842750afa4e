/**
 * Chooses the models and checkers for a history, from the options or else from its operations. Read
 * {@link minos.cli.check.choice.CheckOptions} first.
 */
@NullMarked
package minos.cli.check.choice;

import org.jspecify.annotations.NullMarked;
