package minos.fault;

import minos.cluster.StoreEvent;

/**
 * The event that a fault has followed.
 *
 * @param waitedNanos how long the fault had waited for it
 */
public record FaultTrigger(StoreEvent.Kind event, long waitedNanos) {}
