/**
 * Writes HTML and SVG, with the styles of all pages. All data passes through it and is escaped.
 * Read {@link minos.report.html.markup.MarkupWriter} first.
 */
@NullMarked
package minos.report.html.markup;

import org.jspecify.annotations.NullMarked;
