/**
 * Disk faults on file systems of this machine, and their evidence. Read {@link
 * minos.host.disk.LoopDiskSaboteur} first.
 */
@NullMarked
package minos.host.disk;

import org.jspecify.annotations.NullMarked;
