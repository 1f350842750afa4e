package minos.fault;

import minos.cluster.StoreEvent;

/**
 * The event that triggered a fault.
 *
 * @param waitedNanos how long the fault waited for the event
 */
public record FaultTrigger(StoreEvent.Kind event, long waitedNanos) {}
