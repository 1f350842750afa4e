package minos.node.net;

import minos.secure.Credentials;
import minos.wire.TrafficCounters;

/** What all connections of one server share, whether it opened them or accepted them. */
public record NetworkResources(
    NetworkIsolationSwitch isolation,
    Credentials credentials,
    TrafficCounters traffic,
    Reactor reactor,
    FlushBatcher flushes) {}
