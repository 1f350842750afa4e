/**
 * Assembles a history from the events that a parser finds, and handles those that are malformed or
 * contradict earlier ones. Knows no format. Read {@link minos.history.read.event.HistoryAssembler}
 * first.
 */
@NullMarked
package minos.history.read.event;

import org.jspecify.annotations.NullMarked;
