/**
 * When faults begin and end: drawn from a seed, or as a script says. Pure. Read {@link
 * minos.fault.schedule.FaultSchedule} first.
 */
@NullMarked
package minos.fault.schedule;

import org.jspecify.annotations.NullMarked;
