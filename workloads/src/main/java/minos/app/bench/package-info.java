/**
 * {@code minos bench raft}: measures the reference store, and etcd for comparison. Read {@link
 * minos.app.bench.SystemComparisonBenchmark} first.
 */
@NullMarked
package minos.app.bench;

import org.jspecify.annotations.NullMarked;
