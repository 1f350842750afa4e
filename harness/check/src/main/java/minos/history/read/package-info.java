/**
 * Reads recorded histories: decompresses a file, detects its format, and passes it to the parser in
 * {@code json}, {@code edn}, {@code jepsen}, {@code csv} or {@code session}. The parsers read bytes
 * through {@code text}, and feed {@code event} or {@code operation}. Read {@link
 * minos.history.read.HistoryReader} first.
 */
@NullMarked
package minos.history.read;

import org.jspecify.annotations.NullMarked;
