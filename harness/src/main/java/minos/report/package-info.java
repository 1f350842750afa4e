/**
 * What all reports for people are made of: faults with their times, reasons, colours. Below it,
 * each knowing only those before: {@code picture} (in minos-check), {@code statistics}, {@code run}
 * (all that is shown of a run), {@code terminal}, {@code html} and {@code file}. Read {@link
 * minos.report.picture.Contradiction} first.
 */
@NullMarked
package minos.report;

import org.jspecify.annotations.NullMarked;
