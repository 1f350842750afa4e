/**
 * Writes {@code report.html}, the page for a checked history, and their sections. Each page is a
 * single file that works offline and is readable without JavaScript. Read {@link
 * minos.report.html.HtmlReport} first.
 */
@NullMarked
package minos.report.html;

import org.jspecify.annotations.NullMarked;
