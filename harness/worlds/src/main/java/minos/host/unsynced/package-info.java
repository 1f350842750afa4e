/**
 * Models which data a plain process loses in a power loss, given its system calls on files. Begin
 * with {@link minos.host.unsynced.UnsyncedData}.
 */
@NullMarked
package minos.host.unsynced;

import org.jspecify.annotations.NullMarked;
