package minos.sim;

import minos.cluster.Client;

/** A client that runs as a simulated program and talks to nodes over the simulated network. */
public interface SimClient extends SimProgram, Client {}
