/**
 * Commands for users who describe their own store: {@code minos init} and {@code minos try}. Start
 * with {@link minos.app.init.TryCommand}.
 */
@NullMarked
package minos.app.init;

import org.jspecify.annotations.NullMarked;
