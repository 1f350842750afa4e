/** Machines as hosts, reached with the system's ssh. Read {@link minos.ssh.Machines} first. */
@NullMarked
package minos.ssh;

import org.jspecify.annotations.NullMarked;
