/** The commands of the shell. Read {@link minos.app.shell.verb.Verbs} first. */
@NullMarked
package minos.app.shell.verb;

import org.jspecify.annotations.NullMarked;
