/**
 * Histories: client and nemesis operations in recorded order, as ops or in columns. The subpackage
 * {@code read} parses files; {@code write} and {@code convert} write them. Depends on no other
 * Minos package. Read {@link minos.history.Op} first.
 */
@NullMarked
package minos.history;

import org.jspecify.annotations.NullMarked;
