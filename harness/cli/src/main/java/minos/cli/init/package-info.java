/**
 * Commands for users who describe their own store: {@code minos init} and {@code minos try}. Start
 * with {@link minos.cli.init.TryCommand}.
 */
@NullMarked
package minos.cli.init;

import org.jspecify.annotations.NullMarked;
