/**
 * Writes histories in the formats of other tools, and reports what a format cannot represent.
 * Imports {@code history} only. Read {@link minos.history.convert.HistoryConverter} first.
 */
@NullMarked
package minos.history.convert;

import org.jspecify.annotations.NullMarked;
