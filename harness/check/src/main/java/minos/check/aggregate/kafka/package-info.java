/**
 * Checks append-only logs, as the workload kafka of Minos, Maelstrom and Jepsen records them. Read
 * {@link minos.check.aggregate.kafka.KafkaCheck} first.
 */
@NullMarked
package minos.check.aggregate.kafka;

import org.jspecify.annotations.NullMarked;
