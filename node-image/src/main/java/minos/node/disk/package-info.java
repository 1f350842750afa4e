/**
 * What a server needs of a file system. Read {@link minos.node.disk.Disk} first: its real and
 * simulated implementations have the same contract.
 */
@NullMarked
package minos.node.disk;

import org.jspecify.annotations.NullMarked;
