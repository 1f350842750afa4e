/**
 * Infers a store description by watching the user's cluster. Start with {@link
 * minos.cli.init.watch.WatchedDescription}.
 */
@NullMarked
package minos.cli.init.watch;

import org.jspecify.annotations.NullMarked;
