/** Writes the reports for CI systems. Read {@link minos.cli.ci.CiReportOptions} first. */
@NullMarked
package minos.cli.ci;

import org.jspecify.annotations.NullMarked;
