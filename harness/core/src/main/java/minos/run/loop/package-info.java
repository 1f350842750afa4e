/**
 * Generator, clients and nemesis on one event loop, and the history that they produce. Read {@link
 * minos.run.loop.Runner} first, whose phases are the life of a run.
 */
@NullMarked
package minos.run.loop;

import org.jspecify.annotations.NullMarked;
