package minos.invariant;

/**
 * The clock drift and pauses that servers must tolerate.
 *
 * @param drift the configured bound on the rate difference between clocks
 * @param usesLeases whether leaders use leases, which rely on the drift bound
 * @param pauseNanos the longest pause of a server; 0 without pauses
 */
public record TimingAssumptions(double drift, boolean usesLeases, long pauseNanos) {}
