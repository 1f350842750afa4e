/**
 * The charts of operations, faults and contradictions over time, in SVG. Read {@link
 * minos.report.picture.ChartFrame} first.
 */
@NullMarked
package minos.report.html.chart;

import org.jspecify.annotations.NullMarked;
