/**
 * The Raft protocol as a pure state machine: {@link minos.raft.RaftCore} takes {@link
 * minos.raft.Event}s and emits {@link minos.raft.Effect}s. It uses no threads, clocks, disks,
 * sockets or unseeded random numbers. So the same events always give the same effects, in
 * containers and in the simulation. Each part of the protocol is a class (LeaderElection,
 * LogReplication, Reconfiguration and so on). These classes delegate each safety or liveness rule
 * of the paper to {@link minos.raft.RaftRules}.
 *
 * <p>Read {@link minos.raft.Event} and {@link minos.raft.Effect} first. "§" in comments refers to
 * Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)",
 * 2014.
 */
@NullMarked
package minos.raft;

import org.jspecify.annotations.NullMarked;
