package minos.cluster;

/**
 * A run whose Minos process died and left faults unhealed.
 *
 * @param run name of the run, as in {@link SystemUnderTest.Setup#run()}
 * @param within whether faults may be active inside the nodes' processes, where only a restart
 *     heals them
 */
public record BrokenOff(String run, boolean within) {}
