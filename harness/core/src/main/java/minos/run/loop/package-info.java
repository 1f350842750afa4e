/**
 * Generator, clients and nemesis on one event loop, and the history that they produce. Start with
 * {@link minos.run.loop.Runner}, which lists the phases of a run.
 */
@NullMarked
package minos.run.loop;

import org.jspecify.annotations.NullMarked;
