/**
 * Assembles a history from parsed events, and handles malformed or contradictory events.
 * Format-independent. Read {@link minos.history.read.event.HistoryAssembler} first.
 */
@NullMarked
package minos.history.read.event;

import org.jspecify.annotations.NullMarked;
