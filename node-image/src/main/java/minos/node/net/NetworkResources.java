package minos.node.net;

import java.util.concurrent.atomic.AtomicBoolean;
import minos.secure.Credentials;
import minos.wire.TrafficCounters;

/**
 * What all connections of one server share, whether it opened them or accepted them.
 *
 * @param detached whether an operator has isolated the server from all others, in both directions;
 *     clients still reach it
 */
public record NetworkResources(
    AtomicBoolean detached,
    Credentials credentials,
    TrafficCounters traffic,
    Reactor reactor,
    FlushBatcher flushes) {}
