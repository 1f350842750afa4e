package minos.cluster;

/**
 * A run whose Minos process died and left faults unhealed.
 *
 * @param run name of the run, as in {@link SystemUnderTest.Setup#run()}
 * @param within whether faults inside a server process may still be active; only a node restart
 *     heals them
 */
public record BrokenOff(String run, boolean within) {}
