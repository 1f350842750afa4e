/**
 * Whole runs of described stores inside the test's process, and what else needs the workloads of
 * the application; all other tests of described stores are in {@code harness/store}.
 */
@NullMarked
package minos.whole.store;

import org.jspecify.annotations.NullMarked;
