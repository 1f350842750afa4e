/**
 * Reads recorded histories: decompresses a file, detects its format, and calls its parser. The
 * parsers are in the subpackages {@code json}, {@code edn}, {@code jepsen}, {@code csv} and {@code
 * session}. They use {@code text} to read bytes, and {@code event} or {@code operation} to build
 * the history. Read {@link minos.history.read.HistoryReader} first.
 */
@NullMarked
package minos.history.read;

import org.jspecify.annotations.NullMarked;
