/**
 * {@code report.html}, the page of a checked history, and their sections: one file each, offline,
 * readable without JavaScript. Read {@link minos.report.html.HtmlReport} first.
 */
@NullMarked
package minos.report.html;

import org.jspecify.annotations.NullMarked;
