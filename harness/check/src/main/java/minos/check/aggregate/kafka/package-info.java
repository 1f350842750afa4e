/**
 * Checks append-only logs from the {@code kafka} workload of Minos, Maelstrom or Jepsen. Read
 * {@link minos.check.aggregate.kafka.KafkaCheck} first.
 */
@NullMarked
package minos.check.aggregate.kafka;

import org.jspecify.annotations.NullMarked;
