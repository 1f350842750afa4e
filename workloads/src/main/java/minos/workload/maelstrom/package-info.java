/** The workloads that only programs for Maelstrom have. */
@NullMarked
package minos.workload.maelstrom;

import org.jspecify.annotations.NullMarked;
