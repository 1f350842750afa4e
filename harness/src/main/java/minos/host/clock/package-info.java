/**
 * Clock faults with libfaketime, and their evidence. Read {@link minos.host.clock.ServerClocks}
 * first.
 */
@NullMarked
package minos.host.clock;

import org.jspecify.annotations.NullMarked;
