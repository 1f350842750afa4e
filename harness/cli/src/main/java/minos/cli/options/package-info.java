/** The options that several commands share. Read {@link minos.cli.options.ResolvedRun} first. */
@NullMarked
package minos.cli.options;

import org.jspecify.annotations.NullMarked;
