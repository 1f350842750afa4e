/**
 * Checks locks with fencing tokens. Read {@link minos.check.special.lock.FencedLockAlgorithm}
 * first.
 */
@NullMarked
package minos.check.special.lock;

import org.jspecify.annotations.NullMarked;
