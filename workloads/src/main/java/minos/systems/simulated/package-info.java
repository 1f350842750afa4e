/**
 * The reference store in the simulation. Read {@link minos.systems.simulated.RaftKvSimulation}
 * first.
 */
@NullMarked
package minos.systems.simulated;

import org.jspecify.annotations.NullMarked;
