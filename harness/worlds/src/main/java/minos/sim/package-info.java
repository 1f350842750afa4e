/**
 * The simulation: a cluster in one thread, from one seed, with simulated processes, network and
 * disks that lose writes not yet fsynced. It knows no protocol: a system under test defines its
 * nodes and clients in a {@link minos.sim.SimSystem}. The same seed and calls give the same events,
 * so it uses no threads, identity hashes or iteration over hashed keys. Read {@link
 * minos.sim.SimulatedStore}, {@link minos.sim.SimSystem} and {@link
 * minos.sim.SimProgramEnvironment} first.
 */
@NullMarked
package minos.sim;

import org.jspecify.annotations.NullMarked;
