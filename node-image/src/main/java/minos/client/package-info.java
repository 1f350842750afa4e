/**
 * The client of the reference store. Read {@link minos.client.ClientCore} first. It is pure: it
 * turns events into effects and handles sessions, redirects, retries, time limits and outcomes. So
 * the same client runs over sockets, in the shell and in the simulation.
 */
@NullMarked
package minos.client;

import org.jspecify.annotations.NullMarked;
