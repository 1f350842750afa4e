/**
 * The workloads that only programs for Maelstrom have. Read {@link
 * minos.workload.maelstrom.MaelstromWorkloads} first.
 */
@NullMarked
package minos.workload.maelstrom;

import org.jspecify.annotations.NullMarked;
