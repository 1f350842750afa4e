/**
 * The built-in systems under test, and helpers for writing your own. Read {@link
 * minos.systems.RaftKv} first.
 */
@NullMarked
package minos.systems;

import org.jspecify.annotations.NullMarked;
