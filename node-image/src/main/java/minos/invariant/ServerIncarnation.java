package minos.invariant;

import minos.raft.NodeId;

/**
 * Identifies a server by its name and its disk: a server that returns with an empty disk is a new
 * incarnation.
 *
 * @param number the random number that the server drew when it started with an empty disk
 */
public record ServerIncarnation(NodeId id, long number) {}
