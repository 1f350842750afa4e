/**
 * {@code trace.html}: the messages between nodes as a space-time diagram. Read {@link
 * minos.report.html.trace.TracePage} first.
 */
@NullMarked
package minos.report.html.trace;

import org.jspecify.annotations.NullMarked;
