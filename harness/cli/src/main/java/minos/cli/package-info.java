/**
 * The commands of Minos, and the options and output that they share; the only package that prints.
 * Small commands are one class each, larger ones have packages of their own below this one. Other
 * modules add commands as {@link minos.cli.Subcommand}s. Start reading at {@link minos.cli.Main}.
 */
@NullMarked
package minos.cli;

import org.jspecify.annotations.NullMarked;
