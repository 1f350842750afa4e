/**
 * The smallest contradiction and its chart, and the code that all timeline charts share. Read
 * {@link minos.report.picture.Contradiction} first.
 */
@NullMarked
package minos.report.picture;

import org.jspecify.annotations.NullMarked;
