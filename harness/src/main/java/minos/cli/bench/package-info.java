/**
 * {@code minos bench}: measures the speed of checkers, the harness and the simulation. Read {@link
 * minos.cli.bench.CheckBenchCommand} first.
 */
@NullMarked
package minos.cli.bench;

import org.jspecify.annotations.NullMarked;
