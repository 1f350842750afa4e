/**
 * Describes a store by watching the cluster that its user starts. First: {@link
 * minos.app.init.watch.WatchedDescription}.
 */
@NullMarked
package minos.app.init.watch;

import org.jspecify.annotations.NullMarked;
