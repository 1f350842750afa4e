/**
 * A disk that loses unsynced writes, and can be made slow, full or broken. Read {@link
 * minos.disk.Disk} first.
 *
 * <p>These classes also ship in the reference store's server jar, so they may depend only on the
 * JDK.
 */
@NullMarked
package minos.disk;

import org.jspecify.annotations.NullMarked;
