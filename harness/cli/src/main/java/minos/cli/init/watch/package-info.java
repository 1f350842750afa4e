/**
 * Infers a store description by watching the user's cluster. Start with {@link
 * minos.app.init.watch.WatchedDescription}.
 */
@NullMarked
package minos.app.init.watch;

import org.jspecify.annotations.NullMarked;
