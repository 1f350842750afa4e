/**
 * Writes the reports of a run into its folder. Read {@link minos.report.file.RunReportWriter}
 * first.
 */
@NullMarked
package minos.report.file;

import org.jspecify.annotations.NullMarked;
