package minos.node.net;

import java.util.concurrent.atomic.AtomicBoolean;
import minos.secure.Credentials;
import minos.wire.TrafficCounters;

/**
 * State shared by all inbound and outbound connections of one server.
 *
 * @param detachedFromPeers whether an operator has isolated the server from its peers, in both
 *     directions; clients still reach it
 */
public record NetworkResources(
    AtomicBoolean detachedFromPeers,
    Credentials credentials,
    TrafficCounters traffic,
    Reactor reactor,
    FlushBatcher flushBatcher) {}
