package minos.invariant;

/**
 * The limits of clock errors and pauses that the servers are designed for.
 *
 * @param drift how much faster the fastest clock runs than the slowest, as configured
 * @param leases whether leaders use leases, which rely on the drift bound
 * @param pauseNanos the longest pause of a server; 0 without pauses
 */
public record TimingAssumptions(double drift, boolean leases, long pauseNanos) {}
