/**
 * Checks registers where at most one value is written repeatedly. Read {@link
 * minos.check.special.register.ZoneCheck} first.
 */
@NullMarked
package minos.check.special.register;

import org.jspecify.annotations.NullMarked;
