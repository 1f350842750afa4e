/**
 * Formats the report of a suite for CI systems: JSON, JUnit XML, HTML, Markdown and annotations.
 * Start reading at {@link minos.suite.report.SuiteJson}, the most complete format.
 */
@NullMarked
package minos.suite.report;

import org.jspecify.annotations.NullMarked;
