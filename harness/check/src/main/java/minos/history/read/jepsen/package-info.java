/**
 * Parses a Jepsen run's {@code history.txt}, {@code jepsen.log} and {@code results.edn}. Read
 * {@link minos.history.read.jepsen.JepsenLogReader} first.
 */
@NullMarked
package minos.history.read.jepsen;

import org.jspecify.annotations.NullMarked;
