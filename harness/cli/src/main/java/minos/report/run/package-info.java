/**
 * Collects everything that reports show of a run; formats nothing. Read {@link
 * minos.report.run.RunReport} first.
 */
@NullMarked
package minos.report.run;

import org.jspecify.annotations.NullMarked;
