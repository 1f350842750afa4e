/**
 * The persistent state of a server: the log, term and vote, and snapshots. Read {@link
 * minos.node.storage.ServerStorage} first.
 */
@NullMarked
package minos.node.storage;

import org.jspecify.annotations.NullMarked;
