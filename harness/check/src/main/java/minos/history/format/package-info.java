/**
 * Types shared by history readers and writers: formats, field names and parse errors. Read {@link
 * minos.history.format.HistoryFormat} first.
 */
@NullMarked
package minos.history.format;

import org.jspecify.annotations.NullMarked;
