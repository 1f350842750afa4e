/**
 * Checks registers on which each value is written once, or all values but one. Read {@link
 * minos.check.special.register.ZoneCheck} first.
 */
@NullMarked
package minos.check.special.register;

import org.jspecify.annotations.NullMarked;
