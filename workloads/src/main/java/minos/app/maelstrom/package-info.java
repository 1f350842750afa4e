/**
 * {@code minos maelstrom}: takes the command lines of Maelstrom, and runs them as {@code minos run
 * --system maelstrom}.
 */
@NullMarked
package minos.app.maelstrom;

import org.jspecify.annotations.NullMarked;
