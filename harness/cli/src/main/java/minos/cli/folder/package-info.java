/** {@code results}, {@code clean} and {@code serve}: the commands for the results folder. */
@NullMarked
package minos.cli.folder;

import org.jspecify.annotations.NullMarked;
