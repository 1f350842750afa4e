/**
 * What the readers and writers of files share: the formats, the names of their fields, and the
 * errors of reading. Read {@link minos.history.format.HistoryFormat} first.
 */
@NullMarked
package minos.history.format;

import org.jspecify.annotations.NullMarked;
