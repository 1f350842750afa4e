/**
 * Workloads specific to Maelstrom programs. Read {@link
 * minos.workload.maelstrom.MaelstromWorkloads} first.
 */
@NullMarked
package minos.workload.maelstrom;

import org.jspecify.annotations.NullMarked;
