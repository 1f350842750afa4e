/**
 * Parses histories in CSV, with an event or a whole operation in each row. Read {@link
 * minos.history.read.csv.CsvHistoryReader} first.
 */
@NullMarked
package minos.history.read.csv;

import org.jspecify.annotations.NullMarked;
