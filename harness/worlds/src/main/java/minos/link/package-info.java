/**
 * Simulated links with partitions, disturbances and delays; pure. Used by the simulation and by the
 * network between plain processes.
 */
@NullMarked
package minos.link;

import org.jspecify.annotations.NullMarked;
