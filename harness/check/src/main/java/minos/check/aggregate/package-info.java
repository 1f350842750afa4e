/**
 * Jepsen-style aggregate checks: they compare the written elements or sums with the results of
 * reads. Checks from Jepsen keep their names. All take about linear time. They suit stores that
 * promise less than linearizability. Pure; imports {@code check}, {@code model}, {@code history}.
 * Read {@link minos.check.aggregate.AggregateChecks} first.
 */
@NullMarked
package minos.check.aggregate;

import org.jspecify.annotations.NullMarked;
