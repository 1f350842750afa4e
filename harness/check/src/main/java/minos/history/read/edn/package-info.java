/**
 * Parses EDN, and the histories that Jepsen and Knossos write in it. Read {@link
 * minos.history.read.edn.EdnHistoryReader} first.
 */
@NullMarked
package minos.history.read.edn;

import org.jspecify.annotations.NullMarked;
