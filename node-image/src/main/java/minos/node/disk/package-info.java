/** The real files of a server, as a {@link minos.disk.Disk}. */
@NullMarked
package minos.node.disk;

import org.jspecify.annotations.NullMarked;
