/**
 * The smallest contradiction as reports show it, and its picture, with the parts that all charts
 * over time share. Read {@link minos.report.picture.Contradiction} first.
 */
@NullMarked
package minos.report.picture;

import org.jspecify.annotations.NullMarked;
