/**
 * Writes histories as JSON lines, the format of Minos. Read {@link minos.history.write.JsonLines}
 * first.
 */
@NullMarked
package minos.history.write;

import org.jspecify.annotations.NullMarked;
