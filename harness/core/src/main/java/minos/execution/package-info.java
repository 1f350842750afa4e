/**
 * Executes a run, from cluster startup to the stored verdict. The history remains checkable after a
 * crash at any point. Read {@link minos.execution.RunExecution} first.
 */
@NullMarked
package minos.execution;

import org.jspecify.annotations.NullMarked;
