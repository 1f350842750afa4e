/**
 * Faults at the system calls of unchanged programs, by seccomp's user notification, without root.
 * Start with {@link minos.host.syscall.Supervisor}.
 */
@NullMarked
package minos.host.syscall;

import org.jspecify.annotations.NullMarked;
