package minos.node.config;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import minos.raft.RaftTimeouts;

/**
 * The options that change how a server runs Raft.
 *
 * @param flaws the ids of the bugs to plant in the server
 * @param seed the random seed for election timeouts
 * @param leaseDrift the clock drift bound for lease reads (0.01 is 1%); empty disables leases
 */
public record RaftOptions(
    RaftTimeouts timeouts, List<String> flaws, Optional<Long> seed, OptionalDouble leaseDrift) {}
