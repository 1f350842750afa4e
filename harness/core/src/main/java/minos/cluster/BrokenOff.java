package minos.cluster;

/**
 * A run whose Minos process died while faults were active, so that they have to be healed later.
 *
 * @param run name of the run, as in {@link SystemUnderTest.Setup#run()}
 * @param within whether some faults may be active inside the nodes' processes, so that only a
 *     restart heals them
 */
public record BrokenOff(String run, boolean within) {}
