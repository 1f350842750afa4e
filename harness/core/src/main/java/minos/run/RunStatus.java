package minos.run;

import java.util.List;
import java.util.Optional;
import minos.check.Counts;

/**
 * The current state of a run, reported about once a second and when a phase ends.
 *
 * @param elapsedNanos since the run began
 * @param counts client operations so far
 * @param opsLastSecond operations that completed in the last whole second
 * @param faults labels of the active faults
 * @param leader the last known leader; empty if unknown
 */
public record RunStatus(
    RunResult.Phase phase,
    long elapsedNanos,
    Counts counts,
    long opsLastSecond,
    List<String> faults,
    Optional<String> leader) {}
