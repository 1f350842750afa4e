/**
 * Histories: operations of clients and the nemesis in the order in which they were recorded, as ops
 * or in columns. Below it, {@code read} parses files, and {@code write} and {@code convert} write
 * them. Imports nothing of Minos. Read {@link minos.history.Op} first.
 */
@NullMarked
package minos.history;

import org.jspecify.annotations.NullMarked;
