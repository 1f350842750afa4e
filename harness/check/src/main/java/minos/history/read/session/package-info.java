/**
 * Parses transactions that are ordered only within their sessions, as dbcop, PolySI and Cobra
 * record them. Read {@link minos.history.read.session.SessionHistoryBuilder} first.
 */
@NullMarked
package minos.history.read.session;

import org.jspecify.annotations.NullMarked;
