/**
 * What a power loss takes from the data folder of a plain process, given its calls on files. Begin
 * with {@link minos.host.unsynced.UnsyncedData}.
 */
@NullMarked
package minos.host.unsynced;

import org.jspecify.annotations.NullMarked;
