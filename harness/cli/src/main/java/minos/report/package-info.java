/**
 * The building blocks of all human-readable reports: faults with their times, reasons, colours.
 * Each subpackage depends only on those listed before it: {@code picture} (in minos-check), {@code
 * statistics}, {@code run} (the data of a run's report), {@code terminal}, {@code html} and {@code
 * file}. Read {@link minos.report.picture.Contradiction} first.
 */
@NullMarked
package minos.report;

import org.jspecify.annotations.NullMarked;
