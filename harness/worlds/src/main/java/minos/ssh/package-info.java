/** Machines as hosts, reached by the ssh of the system. Read {@link minos.ssh.Machines} first. */
@NullMarked
package minos.ssh;

import org.jspecify.annotations.NullMarked;
