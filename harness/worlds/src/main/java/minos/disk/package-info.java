/**
 * A disk that loses what was not synced, and that is slow, full or broken on command. Read {@link
 * minos.disk.Disk} first.
 *
 * <p>The jar of the reference store's server has these classes, too, so they may use nothing but
 * the JDK.
 */
@NullMarked
package minos.disk;

import org.jspecify.annotations.NullMarked;
