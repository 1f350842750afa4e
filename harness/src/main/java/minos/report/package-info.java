/**
 * What all reports for people are made of: operations and faults with their times, a contradiction,
 * colours. Below it, each knowing only those before: {@code statistics}, {@code run} (all that is
 * shown of a run), {@code terminal}, {@code html} and {@code file}. Read {@link
 * minos.report.picture.Contradiction} first.
 */
@NullMarked
package minos.report;

import org.jspecify.annotations.NullMarked;
