/**
 * The systems under test that come with Minos, and helpers for those of users. Read {@link
 * minos.systems.RaftKv} first.
 */
@NullMarked
package minos.systems;

import org.jspecify.annotations.NullMarked;
