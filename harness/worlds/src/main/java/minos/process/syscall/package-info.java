/**
 * Faults at the system calls of unchanged programs, by seccomp's user notification, without root.
 * Start with {@link minos.process.syscall.Supervisor}.
 */
@NullMarked
package minos.process.syscall;

import org.jspecify.annotations.NullMarked;
