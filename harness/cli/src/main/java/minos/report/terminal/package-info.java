/**
 * Formats the reports of runs and of checked histories as text. Read {@link
 * minos.report.terminal.TerminalReport} first.
 */
@NullMarked
package minos.report.terminal;

import org.jspecify.annotations.NullMarked;
