/**
 * The structured event log. {@code EventRecorder} turns the Raft core's effects into {@link
 * minos.node.events.NodeEvent}s, and {@link minos.node.events.EventFile} writes them as JSON lines.
 */
@NullMarked
package minos.node.events;

import org.jspecify.annotations.NullMarked;
