/**
 * The structured event log: events as values ({@link minos.node.events.NodeEvent}), derived from
 * the effects of the Raft core ({@code EventRecorder}), and written as JSON lines ({@link
 * minos.node.events.EventFile}).
 */
@NullMarked
package minos.node.events;

import org.jspecify.annotations.NullMarked;
