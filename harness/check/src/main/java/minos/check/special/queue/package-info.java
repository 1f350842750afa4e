/**
 * Checks FIFO queues into which no value is enqueued twice. Read {@link
 * minos.check.special.queue.FifoQueueAlgorithm} first.
 */
@NullMarked
package minos.check.special.queue;

import org.jspecify.annotations.NullMarked;
