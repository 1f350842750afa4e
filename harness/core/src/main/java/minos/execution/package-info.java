/**
 * Executes a run from the start of its cluster to its stored verdict, so that the history can be
 * checked after a crash at any point. Read {@link minos.execution.RunExecution} first.
 */
@NullMarked
package minos.execution;

import org.jspecify.annotations.NullMarked;
