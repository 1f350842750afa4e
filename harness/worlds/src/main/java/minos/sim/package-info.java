/**
 * Simulates a cluster on one thread from one seed: its processes, network, and disks that lose
 * unsynced writes. The simulation is protocol-agnostic; a {@link minos.sim.SimSystem} supplies the
 * nodes and clients. To stay deterministic, it avoids threads, identity hashes and hash iteration
 * order. Read {@link minos.sim.SimulatedStore}, {@link minos.sim.SimSystem} and {@link
 * minos.sim.SimProgramEnvironment} first.
 */
@NullMarked
package minos.sim;

import org.jspecify.annotations.NullMarked;
