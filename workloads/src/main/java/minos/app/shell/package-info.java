/**
 * {@code minos shell}: a prompt for clusters of the reference store. Read {@link
 * minos.app.shell.ShellCommand} first. The commands are in {@code minos.app.shell.verb}.
 */
@NullMarked
package minos.app.shell;

import org.jspecify.annotations.NullMarked;
