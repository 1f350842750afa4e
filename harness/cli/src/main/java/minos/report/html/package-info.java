/**
 * Writes the HTML reports of runs and of checked histories. Each page is a single file that works
 * offline and is readable without JavaScript. Read {@link minos.report.html.HtmlReport} first.
 */
@NullMarked
package minos.report.html;

import org.jspecify.annotations.NullMarked;
