/**
 * Checks for weaker consistency than linearizability, for objects with a model: sequential
 * consistency, and reads that may be stale by a bounded time or number of versions. Read {@link
 * minos.check.weaker.SequentialConsistency} first.
 */
@NullMarked
package minos.check.weaker;

import org.jspecify.annotations.NullMarked;
