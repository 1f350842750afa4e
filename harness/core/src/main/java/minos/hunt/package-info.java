/**
 * Measures how reliably known bugs are caught, in many simulated runs of each flaw with different
 * workloads, faults and seeds. Imports {@code run} and its dependencies. Read {@link
 * minos.hunt.Hunt} first.
 */
@NullMarked
package minos.hunt;

import org.jspecify.annotations.NullMarked;
