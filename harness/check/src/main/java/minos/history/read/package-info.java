/**
 * Reads recorded histories: unpacks a file, detects its format, and passes it to the parser in
 * {@code json}, {@code edn}, {@code jepsen}, {@code csv} or {@code session}. These read through
 * {@code text}, and pass what they find to {@code event} or {@code operation}. Read {@link
 * minos.history.read.HistoryReader} first.
 */
@NullMarked
package minos.history.read;

import org.jspecify.annotations.NullMarked;
