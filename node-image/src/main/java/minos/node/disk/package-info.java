/**
 * The persistent state of a server: the log, term and vote, and snapshots, on top of {@link
 * minos.node.disk.Disk}, whose real and simulated implementations have the same contract. Read
 * {@link minos.node.disk.DurableLog} first.
 */
@NullMarked
package minos.node.disk;

import org.jspecify.annotations.NullMarked;
