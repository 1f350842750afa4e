/**
 * Injects system call faults into unmodified programs through seccomp user notification, without
 * root. Start with {@link minos.host.syscall.Supervisor}.
 */
@NullMarked
package minos.host.syscall;

import org.jspecify.annotations.NullMarked;
