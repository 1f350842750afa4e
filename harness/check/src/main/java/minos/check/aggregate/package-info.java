/**
 * Jepsen-style aggregate checks: they compare what went in with what came out, or with sums of
 * reads. Checks that Jepsen has keep its names. All take about linear time. They require less than
 * linearizability, for stores that promise less. Pure; imports {@code check}, {@code model}, {@code
 * history}. Read {@link minos.check.aggregate.AggregateChecks} first.
 */
@NullMarked
package minos.check.aggregate;

import org.jspecify.annotations.NullMarked;
