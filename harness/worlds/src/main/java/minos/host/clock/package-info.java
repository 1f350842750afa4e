/**
 * Clock faults with libfaketime or through the vDSO, and their evidence. Read {@link
 * minos.host.clock.ServerClocks} first.
 */
@NullMarked
package minos.host.clock;

import org.jspecify.annotations.NullMarked;
