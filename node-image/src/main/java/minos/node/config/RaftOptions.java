package minos.node.config;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import minos.raft.RaftTimeouts;

/**
 * The options that change how a server runs Raft.
 *
 * @param flaws at most one flaw id
 * @param seed the random seed for election timeouts
 * @param leaseDrift the bound on clock drift (0.01 is 1 %) if leaders serve reads from a lease
 */
public record RaftOptions(
    RaftTimeouts timeouts, List<String> flaws, Optional<Long> seed, OptionalDouble leaseDrift) {}
