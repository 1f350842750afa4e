/** The options that several commands share. Read {@link minos.cli.options.TestOptions} first. */
@NullMarked
package minos.cli.options;

import org.jspecify.annotations.NullMarked;
