/**
 * What a run is: its test, its plan and its result. Read {@link minos.run.Workload} and {@link
 * minos.run.Test} first, then {@link minos.run.RunnableTest}. {@code loop} performs a run, and
 * {@code trust} judges it.
 */
@NullMarked
package minos.run;

import org.jspecify.annotations.NullMarked;
