/**
 * Reads the logs and events of nodes, in the time of their run. Read {@link
 * minos.results.logs.NodeLogs} first.
 */
@NullMarked
package minos.results.logs;

import org.jspecify.annotations.NullMarked;
